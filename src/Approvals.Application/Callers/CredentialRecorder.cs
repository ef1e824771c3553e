using System.Collections.Concurrent;
using Approvals.Application.Access;
using Approvals.Application.Changes;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.Callers;

/// <summary>
/// Stores the groups and roles of each user's newest credential. They apply to votes from Slack and email links, and they revoke groups that older
/// credentials still show. A credential that changes permissions is committed before its request continues. A renewal, which only confirms them, is
/// written in the background.
/// </summary>
public sealed class CredentialRecorder : IReconciler
{
    private const int MaxBatch = 1_000;

    private readonly IKnownPeopleStore store;
    private readonly AccessCache cache;
    private readonly TimeProvider time;

    /// <summary>All writes share one transaction at a time, so a burst of new users needs only one connection.</summary>
    private readonly SharedCall writes;

    private readonly ConcurrentDictionary<(UserKey User, bool IsRenewal), KnownRights> queued = new();

    /// <summary>The last credential that was queued for each user. It only limits how often renewals are written, and grants nothing.</summary>
    private readonly ConcurrentDictionary<UserKey, (KnownRights Rights, long At)> lastQueued = new();

    /// <summary>How often the continued use of one credential is written.</summary>
    private readonly TimeSpan renewalInterval;

    private int failedWrites;

    public CredentialRecorder(IKnownPeopleStore store, AccessCache cache, AccessOptions options, TimeProvider time)
    {
        (this.store, this.cache, this.time) = (store, cache, time);
        writes = new SharedCall(WriteAsync);
        renewalInterval = TimeSpan.FromTicks(Math.Min(options.MembershipTrust.Ticks / 10, TimeSpan.TicksPerHour));
    }

    public string Name => "credential-renewals";

    public TimeSpan Interval => TimeSpan.FromSeconds(1);

    /// <summary>
    /// False if the cached permissions may be too old to judge the credential. The cache does not see renewals, so a renewal may have outdated a credential
    /// that seems newer than the cached one, or that is from the same second and shows more groups.
    /// </summary>
    public static bool CanJudge(KnownRights? cached, KnownRights shown) =>
        !IsChange(cached, shown) && !(shown.IsDated && shown.AsOf == cached!.AsOf && !shown.Groups.All(cached.Groups.Contains));

    /// <param name="cached">The user's newest permissions according to the access cache, or null if there are none.</param>
    public Task RecordAsync(UserKey user, KnownRights shown, KnownRights? cached)
    {
        if (IsChange(cached, shown))
            return CommitAsync(user, shown);
        var isNewest = shown.AsOf == cached!.AsOf || !ReferenceEquals(KnownRights.Newest(cached, shown), cached);
        if (isNewest && IsRenewalDue(user, shown))
            Enqueue(user, shown, isRenewal: true);
        return Task.CompletedTask;
    }

    /// <summary>Commits a change of permissions, and refreshes the access cache.</summary>
    public async Task CommitAsync(UserKey user, KnownRights shown)
    {
        int failures;
        do
        {
            // A write that was already running may take the entry and fail. The flush below would then find nothing to write.
            failures = Volatile.Read(ref failedWrites);
            Enqueue(user, shown, isRenewal: false);
            await FlushAsync();
        }
        while (failures != Volatile.Read(ref failedWrites));

        await cache.CommittedAsync();
    }

    /// <summary>Completes when everything that was queued before the call has been written.</summary>
    public Task FlushAsync() => writes.RunAsync();

    public Task ReconcileAsync(CancellationToken cancellationToken) => FlushAsync().WaitAsync(cancellationToken);

    private static bool IsChange(KnownRights? cached, KnownRights shown) =>
        cached is null || (!cached.HasSameRightsAs(shown) && !cached.HasSameRightsAs(KnownRights.Newest(cached, shown)));

    private bool IsRenewalDue(UserKey user, KnownRights shown) => !lastQueued.TryGetValue(user, out var last)
        || !ReferenceEquals(KnownRights.Newest(last.Rights, shown), last.Rights)
        || (shown.AsOf == last.Rights.AsOf && time.GetElapsedTime(last.At) >= renewalInterval);

    private void Enqueue(UserKey user, KnownRights shown, bool isRenewal)
    {
        if (lastQueued.Count >= AccessCache.Capacity)
            lastQueued.Clear();
        var now = time.GetTimestamp();
        lastQueued.AddOrUpdate(user, (shown, now), (_, last) => (KnownRights.Newest(last.Rights, shown), now));
        queued.AddOrUpdate((user, isRenewal), shown, (_, other) => KnownRights.Newest(other, shown));
    }

    private async Task WriteAsync()
    {
        if (queued.IsEmpty)
            return;
        foreach (var keys in queued.Keys.Chunk(MaxBatch))
        {
            var batch = new List<SeenPerson>(keys.Length);
            foreach (var key in keys)
            {
                if (queued.TryRemove(key, out var rights))
                    batch.Add(new SeenPerson(key.User, rights) { IsRenewal = key.IsRenewal });
            }

            try
            {
                await store.RecordAsync(batch, CancellationToken.None);
            }
            catch
            {
                // The batch is dropped, so that one bad entry cannot block later writes. Each user's next request queues the credential again.
                Interlocked.Increment(ref failedWrites);
                foreach (var seen in batch)
                    lastQueued.TryRemove(seen.User, out _);
                throw;
            }
        }
    }
}
