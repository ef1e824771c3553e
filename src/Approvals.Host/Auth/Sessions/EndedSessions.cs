using System.Collections.Concurrent;
using System.Collections.Immutable;
using Approvals.Actors.Changes;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Approvals.Host.Auth.Tokens;
using Approvals.Host.Operations;

namespace Approvals.Host.Auth.Sessions;

/// <summary>
/// What ended before it expires: single sessions, because a copied cookie must not work after its person has signed out, and everything that was issued to
/// a person whom an operator signed out. What ends on this node is refused here at once. Other nodes poll the database every two seconds, so no request
/// has to read it.
/// </summary>
public sealed class EndedSessions(IEndedSessionStore store, Readiness readiness, TimeProvider time, ILogger<EndedSessions> log, TimeLimits? timeLimits = null)
    : IHostedService, IReconciler
{
    /// <summary>How long a person who signs in or out waits for the database. The write goes on after that.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(1);

    /// <summary>Longer than any cookie is valid, with room for clocks that differ.</summary>
    private static readonly TimeSpan KeepFor = Session.Lifetime * 2;

    /// <summary>The ended sessions, and when this node learned of each.</summary>
    private readonly ConcurrentDictionary<Guid, long> ended = new();
    private readonly ConcurrentDictionary<Guid, bool> unwritten = new();
    private readonly CredentialSubscriptions<Identity> subscriptions = new();

    /// <summary>Until when what was issued to these people has ended.</summary>
    private ImmutableDictionary<TokenDigest, DateTimeOffset> people = ImmutableDictionary<TokenDigest, DateTimeOffset>.Empty;
    private DateTimeOffset? position;
    private volatile bool isKnown;

    public string Name => "ended-sessions";

    public TimeSpan Interval => TimeSpan.FromSeconds(2);

    /// <summary>False until the database was read once. Until then no credential of a person may be accepted, because it may have ended.</summary>
    public bool IsKnown => isKnown;

    /// <summary>
    /// True when the session of the credential has ended, and when the credential was issued before its person was signed out. A credential that does not
    /// say when it was issued may be that old.
    /// </summary>
    public bool Contains(Identity identity) =>
        (identity.SessionId is { } session && Contains(session))
        || (!people.IsEmpty && people.TryGetValue(TokenDigest.Of(identity.Self.Text), out var until) && !(identity.IssuedAt > until));

    public bool Contains(Guid session) => ended.ContainsKey(session);

    /// <summary>
    /// Ends a session. While the database does not answer, only this node refuses the session, and the others do after the next successful poll.
    /// </summary>
    public async Task EndAsync(Guid session)
    {
        unwritten[session] = true;
        Refuse(session);
        try
        {
            // Not cancelled with the request, because a person who signs out may close the page at once.
            await WriteAsync(session, CancellationToken.None).WaitAsync((timeLimits ?? TimeLimits.Standard).Scale(LongestWait), time);
        }
        catch (Exception failure) when (failure is JournalException or TimeoutException)
        {
            log.LogWarning("Could not record a sign-out; retrying: {Reason}", failure.Message);
        }
    }

    /// <summary>Ends everything that was issued to a person until now: sessions, tokens, and the streams that were opened with them.</summary>
    /// <param name="key">As for <see cref="IEndedSessionStore.SignOutAsync"/>.</param>
    /// <returns>Until when, by the database's clock.</returns>
    /// <exception cref="JournalUnavailableException">The database does not answer, so that it is not known whether anything has ended.</exception>
    public async Task<DateTimeOffset> SignOutAsync(Principal person, string? key = null)
    {
        var digest = TokenDigest.Of(person.Text);
        // Not cancelled with the request, because this node would learn of it only with the next poll.
        var until = await store.SignOutAsync(digest.ToHex(), key, CancellationToken.None);
        Refuse(digest, until);
        return until;
    }

    /// <summary>Calls <paramref name="over"/> once the credential has ended, until the result is disposed.</summary>
    public IDisposable Subscribe(Identity identity, Action over)
    {
        var subscription = subscriptions.Add(identity, over);
        // Nobody was notified if the credential ended between its check and the subscription.
        if (Contains(identity))
            subscriptions.End(other => ReferenceEquals(other, identity));
        return subscription;
    }

    /// <summary>Reads the ended sessions before the first request, because a cookie that was refused before a restart must be refused after it.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (readiness.SchemaPrepared)
                await ReadAsync(cancellationToken);
        }
        catch (JournalException failure)
        {
            log.LogWarning("Could not load the list of signed-out sessions: {Reason}", failure.Message);
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        // Because people are refused until the first read, we wait for the schema here and not for the next call.
        await readiness.WhenSchemaPrepared.WaitAsync(cancellationToken);
        await ReadAsync(cancellationToken);
        foreach (var (session, _) in unwritten)
            await WriteAsync(session, cancellationToken);
        foreach (var old in ended.Where(entry => time.GetElapsedTime(entry.Value) > KeepFor))
            ended.TryRemove(old);
    }

    private async Task WriteAsync(Guid session, CancellationToken cancellationToken)
    {
        await store.AddAsync(session, KeepFor, cancellationToken);
        unwritten.TryRemove(session, out _);
    }

    private async Task ReadAsync(CancellationToken cancellationToken)
    {
        var rows = await store.ReadAsync(position, cancellationToken);
        foreach (var session in rows.Sessions)
            Refuse(session);
        foreach (var person in rows.People)
            Refuse(TokenDigest.From(Convert.FromHexString(person.Digest)), person.At);
        position = rows.Position;
        isKnown = true;
    }

    private void Refuse(Guid session)
    {
        if (ended.TryAdd(session, time.GetTimestamp()))
            subscriptions.End(identity => identity.SessionId == session);
    }

    private void Refuse(TokenDigest person, DateTimeOffset until)
    {
        if (people.TryGetValue(person, out var known) && known >= until)
            return;
        ImmutableInterlocked.AddOrUpdate(ref people, person, until, (_, other) => other > until ? other : until);
        subscriptions.End(Contains);
    }
}
