using Approvals.Application.Gateway;
using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Application.Commands;

/// <summary>An entity is not told when its approval is collected, so the time is read from the database.</summary>
internal static class CollectionTimes
{
    public static async ValueTask<CommandResult> WithCollectionTimeAsync(
        this CommandResult result, IApprovalReader reader, CancellationToken cancellationToken)
    {
        if (result.Approval is not Approval.Decided { Decision.Outcome: Outcome.Approved, CollectedAt: null } approved)
            return result;
        return await reader.FindAsync(approved.Id, cancellationToken) is Approval.Decided { CollectedAt: { } at }
            ? result with { Approval = approved with { CollectedAt = at } }
            : result;
    }
}
