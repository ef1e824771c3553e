namespace Approvals.Domain.Requests;

/// <summary>The least that the operator allows a request to ask for, by workflow.</summary>
public sealed record MinimumPolicy(IReadOnlyList<MinimumPolicyRule> Rules)
{
    /// <summary>Allows every request.</summary>
    public static MinimumPolicy None { get; } = new([]);

    /// <summary>A sentence about the first thing in the request that the operator does not allow; null if there is none.</summary>
    public string? Violation(ApprovalRequest request) =>
        Rules.Where(rule => rule.Covers(request)).Select(rule => rule.Violation(request)).FirstOrDefault(found => found is not null);

    /// <summary>True if no allowance may approve this request, and its approvers may not grant one.</summary>
    public bool ForbidsAllowances(ApprovalRequest request) => Rules.Any(rule => !rule.AllowAllowances && rule.Covers(request));

    /// <summary>True if no operator may override this request or replace its approvers.</summary>
    public bool ForbidsOverride(ApprovalRequest request) => Rules.Any(rule => !rule.AllowOverride && rule.Covers(request));

    /// <summary>
    /// Forbids overrides, and removes a forbidden allowance offer. A request without an offer neither grants an allowance nor matches an
    /// existing one.
    /// </summary>
    public ApprovalRequest Restrict(ApprovalRequest request)
    {
        if (ForbidsOverride(request))
            request = request with { ForbidsOverride = true, ExcludesResetAccounts = true };
        return request.Allowance is not null && ForbidsAllowances(request) ? request with { Allowance = null } : request;
    }

    /// <summary>The state by which an operator's command is judged, because the request can be older than the setting.</summary>
    public Approval RestrictOverrides(Approval approval) =>
        ForbidsOverride(approval.Request) ? approval with { Request = approval.Request with { ForbidsOverride = true } } : approval;
}
