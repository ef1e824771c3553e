using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Requests;

/// <summary>The check of <see cref="ApprovalsClient.EnsureApprovedAsync"/>, for callers that also run inside the server.</summary>
internal static class ApprovalChecks
{
    /// <exception cref="RefusedException">The action must not run.</exception>
    public static async Task<Approval> EnsureApprovedAsync(this IApprovalApi api, Guid id, CancellationToken cancellationToken)
    {
        var current = await api.GetAsync(id, cancellationToken).ConfigureAwait(false);
        if (ApprovalCheck.RefusalOf(current) is { } refusal)
            throw new RefusedException(refusal.Code, refusal.Message) { Approval = current };
        return current;
    }
}
