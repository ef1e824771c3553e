using System.Collections.Concurrent;
using System.Collections.Frozen;
using Approvals.Application.Changes;
using Approvals.Domain.Principals;

namespace Approvals.Application.Scim;

/// <summary>
/// The groups of people by the company's directory. All of them are in memory, because they are needed for every request: some hundred bytes for each person.
/// This node knows its own changes at once, and those of others when <see cref="RefreshAsync"/> is called.
/// </summary>
public sealed class DirectoryGroups(IDirectoryChanges store, DirectoryOptions options, IReconcileSignals signals, TimeProvider time)
{
    /// <summary>The name of the reconciler that reads the changes of other nodes.</summary>
    public const string Name = "directory";

    /// <summary>After a longer pause everything is read again, because the database says only for a day who was removed.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(12);

    private readonly Lock gate = new();

    /// <summary>The results of <see cref="Of"/> until something changes.</summary>
    private readonly ConcurrentDictionary<Guid, FrozenSet<Principal>?> answers = new();

    private readonly ConcurrentDictionary<Subscription, bool> subscriptions = new();
    private readonly Dictionary<Guid, Guid> people = [];
    private readonly Dictionary<Guid, HashSet<Guid>> usersOf = [];
    private readonly Dictionary<Guid, HashSet<Guid>> groupsOf = [];
    private readonly Dictionary<Guid, Principal[]> groups = [];

    /// <summary>One read at a time, because an older answer must not follow a newer one.</summary>
    private SharedRead<bool>? reads;

    private long? position;
    private long readAt;
    private volatile bool isKnown = !options.IsUsed || !options.DecidesGroups;

    /// <summary>Reads the directory once. Comes before the first call of <see cref="Of"/>, because until then nobody knows in which groups people are.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database does not answer.</exception>
    public Task LoadAsync() => isKnown ? Task.CompletedTask : RefreshAsync();

    /// <summary>The groups of a person; null if the directory does not decide them, because it does not know the person or there is none.</summary>
    public FrozenSet<Principal>? Of(Guid person)
    {
        if (!options.IsUsed || !options.DecidesGroups)
            return null;
        if (answers.TryGetValue(person, out var known))
            return known;
        lock (gate)
            return answers[person] = Find(person);
    }

    /// <summary>Calls <paramref name="changed"/> after each change of the groups of the person, until the result is disposed.</summary>
    public IDisposable Subscribe(Guid person, Action changed)
    {
        var subscription = new Subscription(this, person, changed);
        subscriptions[subscription] = true;
        return subscription;
    }

    /// <summary>Call this after a change was committed. This node knows it when the task has ended, and the others a moment later.</summary>
    public Task OnChangedAsync()
    {
        signals.OnChanged(Name);
        return RefreshAsync();
    }

    /// <summary>Reads what was committed before the call.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database does not answer.</exception>
    public Task RefreshAsync()
    {
        if (!options.IsUsed)
            return Task.CompletedTask;
        lock (gate)
            reads ??= new SharedRead<bool>(ReadAsync);
        return reads.ReadAsync();
    }

    private async Task<bool> ReadAsync()
    {
        var since = position is not null && time.GetElapsedTime(readAt) < LongestPause ? position : null;
        var at = time.GetTimestamp();
        var changes = await store.ReadAsync(since, CancellationToken.None);
        // The database has lost commits in a failover or a restore, and no change will ever take back what this node has read of them.
        if (changes.Position < since)
            (since, changes) = (null, await store.ReadAsync(null, CancellationToken.None));
        var changed = Apply(changes, isWhole: since is null);
        (position, readAt, isKnown) = (changes.Position, at, true);
        foreach (var (subscription, _) in subscriptions.Where(entry => changed is null || changed.Contains(entry.Key.Person)))
            subscription.Changed();
        return true;
    }

    /// <returns>The people whose groups may have changed; null: everybody's.</returns>
    private HashSet<Guid>? Apply(DirectoryChanges changes, bool isWhole)
    {
        lock (gate)
        {
            if (isWhole)
            {
                people.Clear();
                usersOf.Clear();
                groupsOf.Clear();
                groups.Clear();
            }

            var changed = new HashSet<Guid>();
            foreach (var (user, person) in changes.Users)
                Link(user, person, changed);
            foreach (var (group, user, isMember) in changes.Members)
            {
                if (isMember ? Of(groupsOf, user).Add(group) : Of(groupsOf, user).Remove(group))
                    changed.Add(people.GetValueOrDefault(user));
            }

            var hasRenamed = false;
            foreach (var (group, name, externalId) in changes.Groups)
            {
                var names = DirectoryGroup.NamesOf(name, externalId);
                // Also when the group is new, because its members may have been read before it.
                hasRenamed |= !groups.TryGetValue(group, out var before) || !before.SequenceEqual(names);
                groups[group] = names;
            }

            foreach (var deleted in changes.Deleted)
            {
                hasRenamed |= groups.Remove(deleted);
                Link(deleted, null, changed);
                groupsOf.Remove(deleted);
            }

            if (isWhole || hasRenamed)
            {
                answers.Clear();
                return null;
            }

            foreach (var person in changed)
                answers.TryRemove(person, out _);
            return changed;
        }
    }

    private void Link(Guid user, Guid? person, HashSet<Guid> changed)
    {
        if (people.TryGetValue(user, out var before) && before == person)
            return;
        if (people.Remove(user))
        {
            usersOf[before].Remove(user);
            changed.Add(before);
        }

        if (person is not { } known)
            return;
        people[user] = known;
        Of(usersOf, known).Add(user);
        changed.Add(known);
    }

    private FrozenSet<Principal>? Find(Guid person) => usersOf.TryGetValue(person, out var users) && users.Count > 0
        ? users.SelectMany(user => groupsOf.GetValueOrDefault(user) ?? []).SelectMany(group => groups.GetValueOrDefault(group) ?? []).ToFrozenSet()
        : null;

    private static HashSet<Guid> Of(Dictionary<Guid, HashSet<Guid>> sets, Guid key) => sets.TryGetValue(key, out var set) ? set : sets[key] = [];

    private sealed class Subscription(DirectoryGroups all, Guid person, Action changed) : IDisposable
    {
        public Guid Person => person;

        public Action Changed => changed;

        public void Dispose() => all.subscriptions.TryRemove(this, out _);
    }
}
