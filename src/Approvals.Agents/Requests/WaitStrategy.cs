using Approvals.Client;
using Approvals.Client.Contracts;
using ModelContextProtocol;

namespace Approvals.Agents.Requests;

/// <summary>How long a call waits for a pending request, and what happens to the request afterward.</summary>
public abstract class WaitStrategy
{
    internal static readonly TimeSpan LongestPoll = TimeSpan.FromMinutes(10);

    private WaitStrategy()
    {
    }

    /// <summary>Whether canceling the call withdraws its request. If false, a retry of the call finds the request again.</summary>
    public abstract bool WithdrawsOnCancellation { get; }

    /// <summary>Whether a request has changed without a decision or a comment for its requester, as by one of two votes.</summary>
    public static bool IsUneventfulChange(Approval before, Approval after) =>
        after.IsWaiting && after.Version > before.Version && after.CommentsOfOthers.Count == before.CommentsOfOthers.Count;

    public abstract Task<Approval> WaitAsync(IApprovalApi api, Approval pending, TimeProvider time, CancellationToken cancellationToken);

    /// <summary>How long a freeze or an outage may delay an approved call; null for no limit. Zero refuses the call.</summary>
    public abstract TimeSpan? TimeLeft(TimeProvider time);

    /// <summary>Waits once and leaves an undecided request open, so that the agent can retry the call.</summary>
    /// <param name="report">Sends a progress notification. Null if the client did not ask for progress.</param>
    public sealed class Once(TimeSpan limit, Func<ProgressNotificationValue, Task>? report) : WaitStrategy
    {
        /// <summary>Whether a new comment also ends the wait.</summary>
        public bool EndsOnComment { get; init; }

        public override bool WithdrawsOnCancellation => false;

        public override TimeSpan? TimeLeft(TimeProvider time) => TimeSpan.Zero;

        public override Task<Approval> WaitAsync(IApprovalApi api, Approval pending, TimeProvider time, CancellationToken cancellationToken)
        {
            var wait = EndsOnComment
                ? api.WaitForCommentAsync(pending, limit, cancellationToken)
                : api.WaitAsync(pending.Id, limit, cancellationToken);
            return report is null ? wait : WaitProgress.ReportAsync(wait, pending, limit, time, report, cancellationToken);
        }
    }

    /// <summary>Waits without a time limit, even while the server restarts.</summary>
    public sealed class UntilDecided : WaitStrategy
    {
        private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

        public override bool WithdrawsOnCancellation => true;

        public override TimeSpan? TimeLeft(TimeProvider time) => null;

        public override async Task<Approval> WaitAsync(IApprovalApi api, Approval pending, TimeProvider time, CancellationToken cancellationToken)
        {
            var approval = pending;
            while (approval.IsWaiting)
            {
                try
                {
                    approval = await api.WaitAsync(approval.Id, LongestPoll, cancellationToken).ConfigureAwait(false);
                }
                catch (ApprovalsException refused) when (refused.OutcomeUnknown)
                {
                    await Task.Delay(RetryDelay, time, cancellationToken).ConfigureAwait(false);
                }
            }

            return approval;
        }
    }

    /// <summary>Waits until a deadline, and then withdraws the request. The result is never pending.</summary>
    /// <param name="startedAt">The timestamp from which <paramref name="limit"/> is measured.</param>
    /// <param name="reason">The reason recorded on a request that is withdrawn at the deadline.</param>
    public sealed class UntilDeadline(long startedAt, TimeSpan limit, string reason) : WaitStrategy
    {
        public override bool WithdrawsOnCancellation => true;

        public override TimeSpan? TimeLeft(TimeProvider time) => RemainingTime(time);

        public override async Task<Approval> WaitAsync(IApprovalApi api, Approval pending, TimeProvider time, CancellationToken cancellationToken)
        {
            var approval = pending;
            while (approval.IsWaiting)
            {
                // A node that is shutting down returns the pending request immediately.
                cancellationToken.ThrowIfCancellationRequested();
                var remaining = RemainingTime(time);
                if (remaining == TimeSpan.Zero)
                    return await WithdrawAsync(api, approval, cancellationToken).ConfigureAwait(false);
                approval = await api.WaitAsync(approval.Id, remaining, cancellationToken).ConfigureAwait(false);
            }

            return approval;
        }

        private TimeSpan RemainingTime(TimeProvider time)
        {
            var remaining = limit - time.GetElapsedTime(startedAt);
            return remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
        }

        /// <exception cref="ApprovalsException">A freeze held the request. The caller must not treat it as an ordinary timeout.</exception>
        private async Task<Approval> WithdrawAsync(IApprovalApi api, Approval pending, CancellationToken cancellationToken)
        {
            try
            {
                var withdrawn = await api.WithdrawAsync(pending.Id, reason, cancellationToken).ConfigureAwait(false);
                if (pending.Hold is { Kind: "freeze" } freeze)
                    throw Failures.Of(ErrorCodes.Frozen, freeze.Describe());
                return withdrawn;
            }
            catch (ApprovalsException refused) when (refused.Code == ErrorCodes.AlreadyDecided)
            {
                return await api.GetAsync(pending.Id, cancellationToken).ConfigureAwait(false);
            }
        }
    }
}
