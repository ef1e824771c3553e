using Approvals.Domain.Allowances;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;
using Approvals.Web.Components;

namespace Approvals.Web.Allowances;

/// <summary>What is allowed for later requests, in words.</summary>
internal static class AllowanceText
{
    public const string EndButton = "End allowance";

    /// <summary>The end of a sentence: "10 more like this for 2 h".</summary>
    public static string More(AllowanceGrant allowance) => $"{allowance.Uses} more like this for {PolicyWords.Duration(allowance.ForMs)}";

    /// <summary>What a vote may allow; null if the policy offers nothing, or no other request can be like this one.</summary>
    public static AllowanceGrant? Offer(ApprovalRequest request) =>
        request.Allowance is { } offer && CoveredCall.CanGrant(request) ? new AllowanceGrant(offer.Uses, offer.ForMs) : null;

    /// <summary>How much is left: "3 of 10 used".</summary>
    public static string Used(Allowance allowance) => $"{allowance.Used.Count} of {DisplayText.Count(allowance.Uses, "request", "requests")}";
}
