using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Application.Sessions;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.SignIn;
using Approvals.Http.Requests;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Http.Authentication.Sessions;

/// <summary>
/// Keeps what is known of signed-in people in the database, where every node reads it. The cookie has only the id of the session, because groups and tokens
/// of the provider may be larger than the headers that a proxy accepts.
/// </summary>
public sealed class SessionTickets(
    ISessionStore store, SessionDirectory sessions, AccessCache cache, IDataProtectionProvider protection, IMemoryCache memory, AuthOptions auth, TimeProvider time,
    ILogger<SessionTickets> log) : ITicketStore
{
    /// <summary>The claim in which the framework writes the key of a ticket into the cookie.</summary>
    public const string KeyClaim = "Microsoft.AspNetCore.Authentication.Cookies-SessionId";

    private const string NeverIdleKey = "never_idle";

    private static readonly MemoryCacheEntryOptions ForTenMinutes = new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(10), Size = 1 };
    private static readonly TimeSpan BetweenUses = TimeSpan.FromMinutes(1);

    private readonly TicketDataFormat format = new(protection.CreateProtector("session-ticket.v1"));

    public async Task<string> StoreAsync(AuthenticationTicket ticket)
    {
        var session = Session.IdOf(ticket.Properties) ?? throw new InvalidOperationException("The session has no ID.");
        var person = ticket.Principal.FindFirst(SessionClaims.Self)!.Value;
        var expires = ticket.Properties.ExpiresUtc!.Value;
        await store.PutAsync(session, DigestOf(person), format.Protect(ticket), expires, CancellationToken.None);
        await cache.CommittedAsync();
        return session.ToString();
    }

    /// <summary>The framework calls the method with the request instead.</summary>
    public Task RenewAsync(string key, AuthenticationTicket ticket) => throw new NotSupportedException();

    /// <summary>Never stores a removed session again, because the person may have been signed out or erased during the renewal.</summary>
    public Task RenewAsync(string key, AuthenticationTicket ticket, HttpContext httpContext, CancellationToken cancellationToken) =>
        ReplaceAsync(Guid.Parse(key), ticket);

    /// <summary>Replaces the ticket of a session, unless the session was removed.</summary>
    public async Task ReplaceAsync(Guid session, AuthenticationTicket ticket)
    {
        // Not cancelled with the request, because a refresh token that is used up must be replaced.
        await store.RenewAsync(session, format.Protect(ticket), ticket.Properties.ExpiresUtc!.Value, CancellationToken.None);
        await cache.CommittedAsync();
    }

    /// <summary>The framework calls the method with the request instead.</summary>
    public Task<AuthenticationTicket?> RetrieveAsync(string key) => throw new NotSupportedException();

    public async Task<AuthenticationTicket?> RetrieveAsync(string key, HttpContext httpContext, CancellationToken cancellationToken)
    {
        // Who signs in gets a new session. With the old one the framework would go on, and copies of its cookie would be the new person's.
        if (httpContext.Features.Get<NewSession>() is not null || httpContext.Request.Path.Equals(OidcSignIn.CallbackPath, StringComparison.OrdinalIgnoreCase) || !Guid.TryParse(key, out var session))
            return null;
        try
        {
            return await UseAsync(session, httpContext);
        }
        catch (JournalException failure)
        {
            httpContext.Features.Set(new UnreadSession(failure));
            return null;
        }
    }

    /// <summary>Returns a copy of a session's ticket for a request, and records the activity.</summary>
    /// <returns>Null if the session has ended or was idle for too long.</returns>
    public async Task<AuthenticationTicket?> UseAsync(Guid session, HttpContext context)
    {
        var found = Open(session, await sessions.GetAsync(session));
        // The session may have been used on another node, so only the database can say that it has timed out.
        if (found is not null && HasTimedOut(found))
            found = Open(session, await sessions.ReadAsync(session));
        if (found is null)
            return null;
        if (HasTimedOut(found))
        {
            await sessions.EndAsync(session);
            return null;
        }

        if (IdleTimeOf(found) >= BetweenUses && !context.Request.IsInBackground())
            await MarkUsedAsync(session, found, context.RequestAborted);
        // A copy, because the check at the provider changes it.
        return found.Ticket.Clone();
    }

    /// <summary>Returns a copy of a session's ticket without counting that as activity; null if the session has ended.</summary>
    public async Task<AuthenticationTicket?> FindAsync(Guid session) => Open(session, await sessions.GetAsync(session))?.Ticket.Clone();

    public static void ExemptFromIdleTimeout(AuthenticationProperties properties) => properties.SetString(NeverIdleKey, "true");

    /// <summary><see cref="SessionDirectory.EndAsync"/> removes sessions.</summary>
    public Task RemoveAsync(string key) => Task.CompletedTask;

    /// <summary>The sessions of the caller under any of their names, the last used first.</summary>
    public async Task<IReadOnlyList<SessionView>> OfCallerAsync(Caller caller, CancellationToken cancellationToken)
    {
        var found = new List<StoredSession>();
        foreach (var name in caller.Person?.NamesNow ?? [caller.Self])
            found.AddRange(await store.OfPersonAsync(DigestOf(name.Text), cancellationToken));
        // The end of a session may not be stored yet.
        found.RemoveAll(stored => sessions.IsEnding(stored.Id));
        return [.. found.OrderByDescending(stored => stored.UsedAt).Select(stored => format.Unprotect(stored.Ticket) is { } ticket ? SessionView.Of(stored, ticket.Properties) : null).OfType<SessionView>()];
    }

    private static string DigestOf(string person) => TokenDigest.Of(person).ToHex();

    private static object KeyOf(Guid session) => (nameof(SessionTickets), session);

    /// <summary>Decrypts the stored ticket, or reuses the result of the last call if the ticket is unchanged.</summary>
    private OpenedSession? Open(Guid session, SessionState state)
    {
        if (state.Stored is not { } stored)
            return null;
        var (before, usedAt) = (memory.Get<OpenedSession>(KeyOf(session)), state.ReadAt - stored.Idle);
        if (before is not null && before.Encrypted == stored.Ticket)
            return before.UsedAt >= usedAt ? before : Remember(session, before with { UsedAt = usedAt });
        return format.Unprotect(stored.Ticket) is { } ticket ? Remember(session, new OpenedSession(stored.Ticket, ticket, usedAt)) : null;
    }

    private OpenedSession Remember(Guid session, OpenedSession opened) => memory.Set(KeyOf(session), opened, ForTenMinutes);

    private bool HasTimedOut(OpenedSession opened) =>
        IdleTimeOf(opened) >= auth.IdleTimeout && opened.Ticket.Properties.GetString(NeverIdleKey) is null;

    private TimeSpan IdleTimeOf(OpenedSession opened) => time.GetUtcNow() - opened.UsedAt;

    private async Task MarkUsedAsync(Guid session, OpenedSession opened, CancellationToken cancellationToken)
    {
        try
        {
            await store.MarkUsedAsync(session, cancellationToken);
            Remember(session, opened with { UsedAt = time.GetUtcNow() });
        }
        catch (JournalException failure)
        {
            log.LogDebug("Could not record session activity: {Reason}", failure.Message);
        }
    }

    /// <param name="UsedAt">The latest recorded use that this node knows of, by this node's clock.</param>
    private sealed record OpenedSession(string Encrypted, AuthenticationTicket Ticket, DateTimeOffset UsedAt);
}
