using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Approvals.Actors;
using Approvals.Actors.Changes;
using Approvals.Application;
using Approvals.Application.Changes;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Hosting;

namespace Approvals.Channels.People;

/// <summary>
/// Stores the groups and roles in the newest credential of each person. They have two uses: they are the rights of people who vote without a
/// credential, by Slack or by the links of mails, and they remove groups from older credentials that the person has left since. A new credential has
/// its effect on this node at once and is written to the database within a fraction of a second. Other nodes read the database for each vote without
/// a credential, and as a reconciler for people who have lost rights.
/// </summary>
public sealed class KnownPeople(
    IKnownPeopleStore store, MembershipOptions options, RoleGrants grants, IReconcileSignals signals, BackgroundLoop loop, TimeProvider time, PersonDirectory? directory = null,
    DirectoryGroups? groups = null) : BackgroundService, IReconciler, IStandingRights
{
    private const int MaxBatch = 1_000;
    private const int MaxKnown = 100_000;

    private static readonly TimeSpan WriteInterval = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentDictionary<Principal, Entry> known = new();

    /// <summary>
    /// What credentials showed since the last write. This is not all that is known of the person, because the database renews the trust in what it gets.
    /// </summary>
    private readonly ConcurrentDictionary<Principal, KnownRights> unwritten = new();

    /// <summary>Whether <see cref="LoadAsync"/> has read the person. A credential with other rights removes the box, so that a read under way counts no more.</summary>
    private readonly ConcurrentDictionary<Principal, StrongBox<bool>> loads = new();

    private readonly ConcurrentDictionary<Principal, ImmutableHashSet<Subscription>> subscribers = new();
    private readonly AsyncSignal signal = new();

    /// <summary>Until when the changes of other nodes have been read.</summary>
    private DateTimeOffset? position;

    /// <summary>
    /// How long after the last write the repeated use of a credential is written again: a tenth of the trust, at most an hour.
    /// </summary>
    private readonly TimeSpan rewriteAfter = options.Trust / 10 < TimeSpan.FromHours(1) ? options.Trust / 10 : TimeSpan.FromHours(1);

    public string Name => "people";

    /// <summary>
    /// Records a valid credential. The call is cheap when the credential has nothing new, because every request of a browser makes it.
    /// </summary>
    public void Record(Principal person, KnownRights seen)
    {
        if (known.TryGetValue(person, out var before) && ReferenceEquals(KnownRights.Newest(before.Rights, seen), before.Rights))
        {
            // An older credential does not prove that the newest one is still in use.
            if (seen.AsOf != before.Rights.AsOf)
                return;
            before.SeenAt = time.GetTimestamp();
            if (time.GetElapsedTime(before.WrittenAt) < rewriteAfter)
                return;
        }
        else if (known.Count >= MaxKnown)
        {
            Forget();
        }

        if (before?.Rights.HasSameRightsAs(seen) != true)
            loads.TryRemove(person, out _);
        if (Merge(person, seen) is var entry && entry.Rights.AsOf == seen.AsOf)
            entry.SeenAt = time.GetTimestamp();
        Enqueue(person, seen);
        signal.Raise();
    }

    /// <summary>
    /// Comes before <see cref="WithoutLostGroups"/>. A newer credential may have been shown to another node or before this one started, and the reconciler
    /// reads only people whose stored rights have changed. So we read the person once whenever this node has seen other rights.
    /// </summary>
    /// <exception cref="Application.Journal.JournalUnavailableException">The database did not answer.</exception>
    public async ValueTask LoadAsync(Principal person, CancellationToken cancellationToken)
    {
        if (loads.TryGetValue(person, out var load) && load.Value)
            return;
        if (loads.Count >= MaxKnown)
            loads.Clear();
        load = loads.GetOrAdd(person, _ => new());
        // Rights without a date are newer than nothing, and credentials from before a sign-out are refused anyway.
        if (await store.FindAsync(person, cancellationToken) is { Rights.IsDated: true } kept && !(kept.SignedOutAt >= kept.Rights.IssuedAt))
            Merge(person, kept.Rights);
        load.Value = true;
    }

    /// <summary>The groups of a credential without those that a newer one does not have.</summary>
    /// <param name="issued">When the credential was issued; null when it has no date.</param>
    public IReadOnlyCollection<Principal> WithoutLostGroups(Principal person, IReadOnlyCollection<Principal> groups, DateTimeOffset? issued) =>
        known.TryGetValue(person, out var entry) && entry.Rights.HasRevokedAnyOf(groups, issued) ? [.. groups.Where(entry.Rights.Groups.Contains)] : groups;

    /// <summary>
    /// The rights of a person who shows no credential, only a name: those of the newest credential under any of their names. The groups are those of the company's
    /// directory, if it knows the person. The roles that groups grant then follow the directory too, as they do in the API.
    /// </summary>
    public async Task<TrustedRights> FindRightsAsync(Principal name, CancellationToken cancellationToken)
    {
        var person = directory is null ? null : await directory.ReadAsync(name, cancellationToken);
        if (person is null)
            return (await FindNewestAsync(name, HeldName.Always, directoryGroups: null, cancellationToken)).Rights;
        if (!person.IsActive)
            return new TrustedRights([], HasLostRole: true) { Person = person };
        await (groups?.LoadAsync() ?? Task.CompletedTask);
        var current = groups?.Of(person.Id);
        var lacksRole = current is not null && (RolesWithoutCredential(person, current) & Roles.Approver) == Roles.None;
        var newest = (Rights: new TrustedRights([], lacksRole), AsOf: DateTimeOffset.MinValue);
        foreach (var held in person.Names.Where(held => held.Until is null))
        {
            if (await FindNewestAsync(held.Name, held.Since, current, cancellationToken) is var found && found.AsOf > newest.AsOf)
                newest = found;
        }

        return current is not null
            ? newest.Rights with { Person = person, Groups = current, AreComplete = true }
            : newest.Rights with { Person = person };
    }

    /// <summary>
    /// The roles of a directory user who has never shown a credential. If the settings assign the approver role, the user needs such a grant. Otherwise
    /// roles come only from tokens, and the user is presumed to be an approver.
    /// </summary>
    private Roles RolesWithoutCredential(Person person, IReadOnlyCollection<Principal> directoryGroups) => grants.Assigns(Roles.Approver)
        ? person.NamesNow.Aggregate(Roles.None, (roles, name) => roles | grants.Of(name, directoryGroups))
        : Roles.Approver;

    /// <summary>The rights under one name, and when their credential was issued.</summary>
    /// <param name="since">Since when the name is the person's. Credentials from before were shown by somebody else.</param>
    /// <param name="directoryGroups">The groups in the directory; null if the directory does not decide the groups of this person.</param>
    private async Task<(TrustedRights Rights, DateTimeOffset AsOf)> FindNewestAsync(
        Principal person, DateTimeOffset since, IReadOnlySet<Principal>? directoryGroups, CancellationToken cancellationToken)
    {
        var kept = await store.FindAsync(person, cancellationToken);
        var entry = known.GetValueOrDefault(person);
        if (NewestOf(kept, entry) is not { } newest || newest.IssuedAt < since)
            return (TrustedRights.Nothing, DateTimeOffset.MinValue);
        if (newest.IssuedAt == kept?.SignedOutAt)
            return (new TrustedRights([], HasLostRole: true), newest.IssuedAt);
        var isTrusted = (kept is not null && kept.Rights.AsOf == newest.AsOf && kept.Age < options.Trust)
            || (entry is { SeenAt: { } at } && entry.Rights.AsOf == newest.AsOf && time.GetElapsedTime(at) < options.Trust);
        var roles = newest.Roles | grants.Of(person, directoryGroups ?? newest.Groups);
        return (new TrustedRights(isTrusted ? [.. newest.Groups] : [], (roles & Roles.Approver) == Roles.None), newest.IssuedAt);
    }

    public async Task<KnownRights?> FindNewestAsync(Principal person, CancellationToken cancellationToken)
    {
        var identity = directory is null ? null : await directory.ReadAsync(person, cancellationToken);
        if (identity is null)
            return NewestOf(await store.FindAsync(person, cancellationToken), known.GetValueOrDefault(person));
        if (!identity.IsActive)
            return NoRights(time.GetUtcNow());
        KnownRights? newest = null;
        foreach (var held in identity.Names.Where(held => held.Until is null))
        {
            if (NewestOf(await store.FindAsync(held.Name, cancellationToken), known.GetValueOrDefault(held.Name)) is { } found
                && found.IssuedAt >= held.Since && !(found.IssuedAt < newest?.IssuedAt))
            {
                newest = found;
            }
        }

        await (groups?.LoadAsync() ?? Task.CompletedTask);
        if (groups?.Of(identity.Id) is { } current)
            newest = new KnownRights(current, newest?.Roles ?? RolesWithoutCredential(identity, current), time.GetUtcNow(), IsDated: true);
        return newest is null ? null : newest with { Roles = newest.Roles | grants.Of(person, newest.Groups) };
    }

    /// <summary>
    /// Calls <paramref name="changed"/> after each change of the known rights of a person, which may have lost some of them. Dispose the result to
    /// end the subscription.
    /// </summary>
    public IDisposable Subscribe(Principal person, Action changed)
    {
        var subscription = new Subscription(this, person, changed);
        subscribers.AddOrUpdate(person, _ => [subscription], (_, others) => others.Add(subscription));
        return subscription;
    }

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        var changed = await store.ChangedAsync(position, cancellationToken);
        foreach (var (person, rights) in changed.People)
            Merge(person, rights).IsKept = true;
        position = changed.Position;
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => loop.RunAsync(nameof(KnownPeople), WriteAsync, stoppingToken);

    private async Task WriteAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            while (unwritten.Keys.Take(MaxBatch).ToList() is { Count: > 0 } people)
            {
                var batch = new List<SeenPerson>(people.Count);
                foreach (var person in people)
                {
                    if (unwritten.TryRemove(person, out var seen))
                        batch.Add(new SeenPerson(person, seen));
                }

                await WriteAsync(batch, cancellationToken);
                await Task.Delay(WriteInterval, time, cancellationToken);
            }

            await signal.WaitAsync(cancellationToken);
        }
    }

    private async Task WriteAsync(List<SeenPerson> batch, CancellationToken cancellationToken)
    {
        try
        {
            await store.RecordAsync(batch, cancellationToken);
            foreach (var (person, seen) in batch)
            {
                if (known.TryGetValue(person, out var entry) && entry.Rights.AsOf == seen.AsOf)
                    entry.WrittenAt = time.GetTimestamp();
            }

            if (batch.Exists(seen => known.GetValueOrDefault(seen.Person) is { IsKept: true }))
                signals.OnChanged(Name);
        }
        catch
        {
            foreach (var (person, seen) in batch)
                Enqueue(person, seen);
            throw;
        }
    }

    /// <summary>What the database and this node know together; no rights after a sign-out, null if nothing is known.</summary>
    private static KnownRights? NewestOf(KnownPerson? kept, Entry? entry)
    {
        if (kept is null)
            return entry?.Rights;
        var newest = entry is null ? kept.Rights : KnownRights.Newest(kept.Rights, entry.Rights);
        // Compared here and not when the rights are recorded, because a node that has not learned of the sign-out yet may renew a session after it.
        return kept.SignedOutAt >= newest.IssuedAt ? NoRights(kept.SignedOutAt.Value) : newest;
    }

    private static KnownRights NoRights(DateTimeOffset since) => new(new HashSet<Principal>(), Roles.None, since, IsDated: true);

    private void Enqueue(Principal person, KnownRights seen) => unwritten.AddOrUpdate(person, seen, (_, other) => KnownRights.Newest(other, seen));

    private Entry Merge(Principal person, KnownRights rights)
    {
        var before = known.GetValueOrDefault(person)?.Rights;
        var after = known.AddOrUpdate(person, _ => new Entry(rights), (_, entry) => entry.With(KnownRights.Newest(entry.Rights, rights)));
        // Rights that changed must stay in memory, because a request with an older credential can arrive at any time.
        after.IsKept |= before is not null && !before.HasSameRightsAs(after.Rights);
        if (!ReferenceEquals(before, after.Rights) && subscribers.TryGetValue(person, out var subscriptions))
        {
            foreach (var subscription in subscriptions)
                subscription.Changed();
        }

        return after;
    }

    /// <summary>Removes people from memory whose rights are in the database and have never changed.</summary>
    private void Forget()
    {
        foreach (var (person, entry) in known.Where(one => !one.Value.IsKept && !unwritten.ContainsKey(one.Key)))
        {
            known.TryRemove(new(person, entry));
            loads.TryRemove(person, out _);
        }
    }

    private void Unsubscribe(Subscription subscription)
    {
        var person = subscription.Person;
        while (subscribers.TryGetValue(person, out var all))
        {
            var others = all.Remove(subscription);
            if (others.IsEmpty ? subscribers.TryRemove(new(person, all)) : subscribers.TryUpdate(person, others, all))
                return;
        }
    }

    private sealed class Entry(KnownRights rights)
    {
        public KnownRights Rights => rights;

        /// <summary>When this node last saw a credential with these rights, as a timestamp; null when only other nodes saw one.</summary>
        public long? SeenAt { get; set; }

        public long WrittenAt { get; set; }

        /// <summary>True when a newer credential had other rights than an older one, so that older credentials must be compared with it.</summary>
        public bool IsKept { get; set; }

        public Entry With(KnownRights newest) => ReferenceEquals(newest, rights)
            ? this
            : new Entry(newest) { IsKept = IsKept, SeenAt = newest.AsOf == rights.AsOf ? SeenAt : null };
    }

    private sealed class Subscription(KnownPeople people, Principal person, Action changed) : IDisposable
    {
        public Principal Person => person;

        public Action Changed => changed;

        public void Dispose() => people.Unsubscribe(this);
    }
}
