using System.Collections.Concurrent;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Requests;

/// <summary>
/// The ask-and-wait loop. It creates a request, waits for the decision and starts the call. It asks again if the decision does not apply
/// to the call. One instance can serve concurrent calls that use different keys.
/// </summary>
/// <param name="withdrawalReason">The reason recorded on a request that is withdrawn because the agent stopped waiting.</param>
/// <param name="withdrawalTimeout">How long a canceled call tries to withdraw its request.</param>
public sealed class ApprovalLoop(IApprovalApi api, string withdrawalReason, TimeSpan withdrawalTimeout, TimeProvider time)
{
    /// <summary>The requests whose decision no call has received, by idempotency key.</summary>
    private readonly ConcurrentDictionary<string, Task<Approval>> openRequests = new(StringComparer.Ordinal);

    /// <returns>
    /// A decided request that applies to the call, or a pending request if the wait strategy leaves it open. An approved request has just
    /// been started or checked, so the caller must act on it immediately.
    /// </returns>
    /// <exception cref="ApprovalsException">
    /// The approval has lapsed or is frozen, or the server refused an operation or did not respond.
    /// </exception>
    public async Task<Approval> RunAsync(IGatedCall call, CancellationToken cancellationToken)
    {
        while (true)
        {
            var draft = call.NextDraft(cancellationToken);
            var isResumed = openRequests.ContainsKey(draft.IdempotencyKey);
            // The create is not canceled with the call, because only its response identifies the request to withdraw.
            var creation = openRequests[draft.IdempotencyKey] = api.AskAsync(draft.Body, draft.IdempotencyKey, draft.ContextHash, CancellationToken.None);
            try
            {
                var initial = await creation.WaitAsync(cancellationToken).ConfigureAwait(false);
                var latest = initial.IsWaiting ? await WaitAsync(call, initial, cancellationToken).ConfigureAwait(false) : initial;
                if (latest.Status == ApprovalStatus.Pending)
                    return latest;

                var outcome = new RequestOutcome(latest, initial.Status == ApprovalStatus.Pending, isResumed);
                var answer = await ConcludeAsync(call, outcome, cancellationToken).ConfigureAwait(false);
                openRequests.TryRemove(draft.IdempotencyKey, out _);
                if (answer is not null)
                    return answer;
            }
            catch (ApprovalsException refused) when (refused.IsLapse && creation.IsCompletedSuccessfully)
            {
                openRequests.TryRemove(draft.IdempotencyKey, out _);
                // A wait reports every lapse as an expiration. The check throws the exact reason.
                var lapsed = await creation.ConfigureAwait(false);
                if (refused.Code == ErrorCodes.Expired)
                    ApprovalCheck.Require(await api.GetAsync(lapsed.Id, cancellationToken).ConfigureAwait(false));
                throw;
            }
            catch (OperationCanceledException) when (call.WaitStrategy.WithdrawsOnCancellation)
            {
                using var timeout = new CancellationTokenSource(withdrawalTimeout, time);
                await TryWithdrawAsync(creation, timeout.Token).ConfigureAwait(false);
                openRequests.TryRemove(draft.IdempotencyKey, out _);
                throw;
            }
        }
    }

    /// <summary>Withdraws the requests that calls have left open. Failures are ignored.</summary>
    public Task WithdrawOpenRequestsAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(openRequests.Values.Select(creation => TryWithdrawAsync(creation, cancellationToken)));

    private async Task<Approval> WaitAsync(IGatedCall call, Approval pending, CancellationToken cancellationToken)
    {
        await call.OnPendingAsync(pending).ConfigureAwait(false);
        return await call.WaitStrategy.WaitAsync(api, pending, time, cancellationToken).ConfigureAwait(false);
    }

    /// <returns>Null if the loop must ask again.</returns>
    private async Task<Approval?> ConcludeAsync(IGatedCall call, RequestOutcome outcome, CancellationToken cancellationToken)
    {
        var decided = outcome.Decided;
        var isAccepted = call.Accepts(outcome);
        if (isAccepted && decided.Status == ApprovalStatus.Approved)
            return await StartAsync(call, decided, cancellationToken).ConfigureAwait(false);
        // A refused start would not let the key ask again.
        if (call.ShouldCollect(decided))
            await api.CollectAsync(decided.Id, cancellationToken).ConfigureAwait(false);
        return isAccepted ? decided : null;
    }

    /// <returns>Null if another process has used the approval.</returns>
    private async Task<Approval?> StartAsync(IGatedCall call, Approval approved, CancellationToken cancellationToken)
    {
        try
        {
            return await new CallStart(api, call, approved, time).RunAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException used) when (used.Code == ErrorCodes.AlreadyCollected)
        {
            return null;
        }
    }

    private async Task TryWithdrawAsync(Task<Approval> creation, CancellationToken cancellationToken)
    {
        try
        {
            var approval = await creation.WaitAsync(cancellationToken).ConfigureAwait(false);
            await api.WithdrawAsync(approval.Id, withdrawalReason, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is ApprovalsException or OperationCanceledException)
        {
            // Either the request is already decided, or the server is unavailable and the request ends at its deadline.
        }
    }
}
