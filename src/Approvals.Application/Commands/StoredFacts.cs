using Approvals.Application.Gateway;
using Approvals.Application.Holds;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Starting;

namespace Approvals.Application.Commands;

/// <summary>An entity is not told about other starts, a restore or a later freeze, so they are added to its reply.</summary>
internal static class StoredFacts
{
    public static async ValueTask<CommandResult> WithStoredFactsAsync(
        this CommandResult result, IApprovalReader reader, CancellationToken cancellationToken)
    {
        if (result.Approval is not Approval.Decided { Decision.Outcome: Outcome.Approved } approved)
            return result;
        if (await reader.FindAsync(approved.Id, cancellationToken) is not Approval.Decided stored)
            return result;
        var current = approved with
        {
            CollectedAt = stored.CollectedAt,
            CollectedBy = stored.CollectedBy,
            RestoredAt = stored.RestoredAt,
            Freezes = stored.Freezes,
            Group = stored.Group,
        };
        return result with { Approval = current };
    }

    /// <summary>For a command that has just approved or started. Its commit has confirmed that no freeze covers the approval.</summary>
    public static CommandResult WithFreezesConfirmed(this CommandResult result) =>
        result.Approval is Approval.Decided decided ? result with { Approval = decided.Under(FreezeSet.None) } : result;

    /// <summary>True if another request may have started in the approval's group. A vote's commit does not check that.</summary>
    public static bool MayBeSuperseded(this CommandResult result) => result.Approval is { } approval && GroupKey.MayApplyTo(approval);

    /// <summary>The cache is enough for a pending request, because its hold is only displayed.</summary>
    public static CommandResult WithHold(this CommandResult result, FreezeCache freezes)
    {
        if (freezes.Current.All.Count == 0 || result.Approval is not Approval.Pending pending)
            return result;
        return result with { Approval = pending.Under(freezes.Current) };
    }
}
