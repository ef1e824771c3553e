using Approvals.Application.Allowances;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Creation;

/// <summary>Runs a create request through the same admission and rules as <see cref="CreateApprovalHandler"/>, without storing or sending anything.</summary>
public sealed class CreatePreviewService(ICurrentPolicies policies, AdmissionService admissions, AllowanceService allowances, MinimumPolicy minimum, TimeProvider time)
{
    /// <returns>Either the preview, or the refusal that the create would return.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<(CreatePreview? Preview, Refusal? Refusal)> PreviewAsync(Caller caller, CreateApprovalRequest draft, CancellationToken cancellationToken)
    {
        var (result, refusal) = await DecideAsync(caller, draft, await policies.CurrentAsync(), usesAllowances: true, cancellationToken);
        return (result is null ? null : CreatePreview.Of(result.After!), refusal);
    }

    /// <summary>Previews a request under an unsaved policy. No allowance applies, because saving a policy ends its allowances.</summary>
    /// <returns>Either the approval and its events, or the refusal that the create would return.</returns>
    public Task<(DecisionResult? Result, Refusal? Refusal)> PreviewUnderAsync(
        NamedPolicy policy, Principal requester, CreateApprovalRequest draft, CancellationToken cancellationToken)
    {
        // The requester's groups are unknown here, so the preview assumes that the requester may use the policy.
        var open = new NamedPolicy(policy.Name, policy.Version, policy.Document with { Requesters = null })
        {
            UpdatedAt = policy.UpdatedAt,
            UpdatedBy = policy.UpdatedBy,
        };
        var caller = new Caller(requester, [], Roles.Requester);
        return DecideAsync(caller, draft with { Policy = policy.Name }, new PolicySet([open]), usesAllowances: false, cancellationToken);
    }

    private async Task<(DecisionResult? Result, Refusal? Refusal)> DecideAsync(
        Caller caller, CreateApprovalRequest draft, PolicySet known, bool usesAllowances, CancellationToken cancellationToken)
    {
        var starters = await admissions.FindStartersAsync(caller, draft, [], cancellationToken);
        var admission = await admissions.EvaluateAsync(draft, starters, known, cancellationToken);
        if (admission.Request is not { } request)
            return (null, admission.Refusal ?? Refusal.Invalid(admission.Errors));
        var create = new ApprovalCommand.Create(caller, minimum.Restrict(request), minimum);
        var result = Decider.Decide(Guid.Empty, null, create, time.GetUtcNow());
        if (result.Refusal is { } refusal)
            return (null, refusal);
        if (usesAllowances && result.After is Approval.Pending && await allowances.CoversAsync(request, caller, cancellationToken))
            result = Decider.Decide(Guid.Empty, null, create with { Allowance = new(Guid.Empty, []) }, time.GetUtcNow());
        return (result, null);
    }
}
