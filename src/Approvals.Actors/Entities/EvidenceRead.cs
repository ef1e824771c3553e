using Akka.Actor;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Restoring;
using Approvals.Domain.Silence;
using Approvals.Domain.Starting;

namespace Approvals.Actors.Entities;

/// <summary>One read of what an entity must know before silence can pass a stage, a ready request is released, or a run starts.</summary>
internal sealed class EvidenceRead
{
    public static bool IsNeeded(Approval? state, List<PendingCommand> requests, EntityServices services, DateTimeOffset now)
    {
        if (state is null)
            return false;
        return state.Ready is not null
            || NeedsSilence(state, services, now)
            || (GroupKey.MayApplyTo(state) && requests.Exists(request => OrderRules.NeedsFacts(request.Command)));
    }

    /// <param name="entity">Receives <see cref="Answered"/>.</param>
    public void Start(Approval state, EntityServices services, DateTimeOffset now, IActorRef entity) =>
        _ = ReadAsync(state, services, now).WaitAsync(services.Options.AppendTimeout)
            .PipeTo(entity, failure: fault => new Answered(this) { Failure = fault });

    public static bool NeedsSilence(Approval state, EntityServices services, DateTimeOffset now) =>
        services.Silence is not null && state.Ready is null && SilenceRule.IsDue(state, now);

    /// <summary>Always reads the group, because commands that arrive during the read are decided with it.</summary>
    private async Task<Answered> ReadAsync(Approval state, EntityServices services, DateTimeOffset now)
    {
        var group = GroupKey.MayApplyTo(state) ? (await services.Reads.ReadAsync(state.Id))?.Group : null;
        var answer = new Answered(this) { Group = group };
        if (state.Ready is { } ready)
            return answer with { Withdrawal = await FindWithdrawalAsync(state.Id, ready, services.Reads) };
        if (!NeedsSilence(state, services, now))
            return answer;

        // The reader queues its calls. A call that the entity no longer waits for must not delay the retry.
        using var timeout = new CancellationTokenSource(services.Options.AppendTimeout);
        return answer with { Silence = await services.Silence!.ReadAsync(state, timeout.Token) };
    }

    private static async Task<ApprovalCommand?> FindWithdrawalAsync(Guid id, ReadyState ready, StateReads reads)
    {
        if (await reads.WasReadyBeforeRestoreAsync(id))
            return RestoreRules.CancelReady;
        if (ready.Grounds.Allowance is { } allowance && HoldRules.IsAllowanceWithdrawn(await reads.ReadAsync(allowance)))
            return new ApprovalCommand.ReturnToApprovers(allowance);
        return null;
    }

    /// <param name="Read">Lets a restarted entity ignore the answer to its predecessor's read.</param>
    public sealed record Answered(EvidenceRead Read)
    {
        public SilenceEvidence? Silence { get; init; }

        public StartGroup? Group { get; init; }

        /// <summary>The command to decide first, if the ready request must not be released.</summary>
        public ApprovalCommand? Withdrawal { get; init; }

        public Exception? Failure { get; init; }
    }
}
