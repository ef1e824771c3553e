using Approvals.Application.Changes;
using Approvals.Application.Holds;
using Approvals.Application.Lifecycle;
using Approvals.Application.Reading;
using Approvals.Application.Starting;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Starting;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Requests;

namespace Approvals.Api.Decisions;

/// <summary>
/// Waits for a decision. While it waits, it holds a subscription and keeps no approval in memory. The caller's right to read the approval is checked
/// again with the answer: a wait ends with the credential, and a group that was taken away in the meantime does not count.
/// </summary>
/// <remarks>
/// Most waits begin right after their create. Such a wait postpones its read until the node next polls the versions of watched approvals, so that all of
/// them share one query. It answers only with a committed decision, or after that read.
/// The wait for a frozen approval continues until the approval can be used or lapses, and keeps that approval in memory.
/// </remarks>
public sealed class DecisionWait(
    IApprovalReader reader, IChangeFeed feed, CredentialLifetimes lifetimes, DrainState drain, TimeProvider time,
    FreezeCache freezes, StartCheck check, RecentCommits? recent = null)
{
    public static readonly TimeSpan Longest = TimeSpan.FromSeconds(60);

    /// <summary>An older state is too likely to be outdated, which would delay the answer until the next poll.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan FreezeCheckInterval = TimeSpan.FromSeconds(1);

    /// <param name="isHopeless">Says that the caller has no reason to wait for this pending or frozen state.</param>
    /// <param name="knownVersion">Ends the wait as soon as the pending request has a later version, for example after a comment.</param>
    public async Task<DecisionWaitResult> ForAsync(
        Guid id, HttpContext context, TimeSpan wait, Func<Approval, bool>? isHopeless = null, int? knownVersion = null)
    {
        var seen = await WaitAsync(id, context, wait, isHopeless, knownVersion ?? int.MaxValue);
        if (seen.Decided is { } decided)
            RequesterTrace.Link(decided.Request);
        return seen;
    }

    private async Task<DecisionWaitResult> WaitAsync(
        Guid id, HttpContext context, TimeSpan wait, Func<Approval, bool>? isHopeless, int knownVersion)
    {
        var aborted = context.RequestAborted;
        if (wait == TimeSpan.Zero || drain.IsEnding)
            return await ReadAsync(id, context.GetRequiredCaller(), aborted);
        using var lifetime = lifetimes.Begin(context);
        using var subscription = feed.Subscribe(id);
        var (seen, hasEnded) = await BeginAsync(id, lifetime.Caller, context, isHopeless);
        if (hasEnded)
            return seen;
        using var timeout = new CancellationTokenSource(wait, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(aborted, timeout.Token, lifetime.Over, drain.Ending);
        try
        {
            while (seen.IsPending && seen.Version <= knownVersion)
                seen = await FollowAsync(seen, await subscription.NextAsync(stop.Token), lifetime, aborted);
            if (IsFrozen(seen))
            {
                var frozen = seen;
                // If the wait ends early, the approval is read again, unless the credential has expired.
                seen = new DecisionWaitResult(frozen.Version, null) { IsUnconfirmed = true };
                seen = await WaitWhileFrozenAsync(frozen, subscription, lifetime, stop.Token);
            }
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            // The time is up, the credential ends, or this node leaves. The approval is still pending, and the client has to ask again.
        }

        return (seen.IsUnconfirmed || lifetime.HasLost) && !lifetime.HasExpired ? await ReadAsync(id, lifetime.Caller, aborted) : seen with { HasExpired = lifetime.HasExpired };
    }

    /// <summary>Looks at the approval in a method of its own, so that the wait does not keep a pending state in memory.</summary>
    private async ValueTask<(DecisionWaitResult Seen, bool HasEnded)> BeginAsync(
        Guid id, Caller caller, HttpContext context, Func<Approval, bool>? isHopeless)
    {
        if (RecentlyPending(id, caller, context.GetCallerEnd()) is { } pending && MayWaitWithoutReading(pending, isHopeless))
            return (new DecisionWaitResult(pending.Version, null) { IsUnconfirmed = true }, false);
        if (await reader.FindAsync(id, caller, context.RequestAborted) is not { } approval)
            return (DecisionWaitResult.Unknown, true);

        var seen = new DecisionWaitResult(approval.Version, approval as Approval.Decided);
        var waits = seen.IsPending || IsFrozen(seen);
        return (seen, !waits || isHopeless?.Invoke(approval) == true);
    }

    /// <summary>Only a read shows whether a newer request of the group has started.</summary>
    private static bool MayWaitWithoutReading(Approval.Pending pending, Func<Approval, bool>? isHopeless) =>
        isHopeless is null || (!GroupKey.MayApplyTo(pending) && !isHopeless(pending));

    private bool IsFrozen(DecisionWaitResult seen) => seen.Decided is not null && check.Judge(seen.Decided) is StartVerdict.Wait;

    /// <summary>A freeze ends without an event on the approval, so this also watches the node's cache and clock.</summary>
    private async Task<DecisionWaitResult> WaitWhileFrozenAsync(
        DecisionWaitResult seen, IChangeSubscription subscription, CredentialLifetime lifetime, CancellationToken stop)
    {
        var change = subscription.NextAsync(stop);
        while (true)
        {
            var hasChanged = await Task.WhenAny(change, freezes.NextChange, Task.Delay(FreezeCheckInterval, time, stop)) == change;
            stop.ThrowIfCancellationRequested();
            var approval = seen.Decided!;
            // A newer start supersedes the approval without an event on it.
            var mayHaveChanged = hasChanged || approval.Group is not null;
            if (!mayHaveChanged && freezes.Current.Changes <= approval.Freezes?.Changes && IsFrozen(seen))
                continue;

            await lifetime.CheckAsync();
            if (lifetime.HasExpired)
                throw new OperationCanceledException();
            seen = await ReadAsync(approval.Id, lifetime.Caller, stop);
            if (!IsFrozen(seen))
                return seen;
            if (hasChanged)
                change = subscription.NextAsync(stop);
        }
    }

    /// <summary>Returns null if the wait has to read now. A credential that is about to expire might not last until the postponed read.</summary>
    private Approval.Pending? RecentlyPending(Guid id, Caller caller, DateTimeOffset? expires)
    {
        var now = time.GetUtcNow();
        if (expires - now < MaxAge || recent?.Find(id) is not Approval.Pending pending)
            return null;
        return now - pending.UpdatedAt < MaxAge && Visibility.MayRead(pending, caller) ? pending : null;
    }

    private async Task<DecisionWaitResult> FollowAsync(DecisionWaitResult seen, Change change, CredentialLifetime lifetime, CancellationToken aborted)
    {
        await lifetime.CheckAsync();
        if (lifetime.HasExpired)
            throw new OperationCanceledException();
        // A freeze can have begun since the decision, or a newer request of the group can have started.
        if (change.Decided is not null && (freezes.Current.All.Count > 0 || GroupKey.MayApplyTo(change.Decided)))
            return await ReadAsync(change.Id, lifetime.Caller, aborted);
        if (change.Decided is { } decided)
            return Visibility.MayRead(decided, lifetime.Caller) ? new DecisionWaitResult(decided.Version, decided) : DecisionWaitResult.Unknown;
        if (change.IsPending)
            return seen with { Version = Math.Max(seen.Version, change.Version) };
        return change.Version > seen.Version || seen.IsUnconfirmed ? await ReadAsync(change.Id, lifetime.Caller, aborted) : seen;
    }

    private async Task<DecisionWaitResult> ReadAsync(Guid id, Caller caller, CancellationToken aborted)
    {
        return await reader.FindAsync(id, caller, aborted) is { } approval
            ? new DecisionWaitResult(approval.Version, approval as Approval.Decided)
            : DecisionWaitResult.Unknown;
    }
}
