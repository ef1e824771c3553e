using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Web.Rendering;

namespace Approvals.Web.Review;

/// <summary>Finds the requests that offer Request again. The policy's form must be able to send every value of such a request.</summary>
internal static class RepeatableRequests
{
    public static async Task<IReadOnlyList<Guid>> FindAsync(NamedPolicyService policies, Caller caller, IEnumerable<Approval> approvals)
    {
        var candidates = approvals.Where(approval => IsUnsuccessful(approval) && approval.IsRequester(caller)).ToList();
        if (candidates.Count == 0 || !caller.Is(Roles.Requester))
            return [];
        var current = await Part.TryAsync(policies.CurrentAsync());
        var available = current.Value?.For(caller).ToList() ?? [];
        return [.. candidates.Where(approval => available.Exists(policy => FitsForm(approval, policy))).Select(approval => approval.Id)];
    }

    private static bool IsUnsuccessful(Approval approval) =>
        approval is Approval.Decided { Erased: false, Request.Policy: not null, Decision.Outcome: not Outcome.Approved };

    private static bool FitsForm(Approval approval, NamedPolicy policy)
    {
        if (policy.Name != approval.Request.Policy?.Name)
            return false;
        var fields = policy.FormFields().Select(field => field.Name).ToHashSet(StringComparer.Ordinal);
        return approval.Request.Context.Parse().EnumerateObject().All(member => fields.Contains(member.Name));
    }
}
