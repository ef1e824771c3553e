using Approvals.Application.Allowances;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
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
        var starters = await admissions.FindStartersAsync(caller, draft, [], cancellationToken);
        var admission = await admissions.EvaluateAsync(draft, starters, await policies.CurrentAsync(), cancellationToken);
        if (admission.Request is not { } request)
            return (null, admission.Refusal ?? Refusal.Invalid(admission.Errors));
        var create = new ApprovalCommand.Create(caller, minimum.Restrict(request), minimum);
        var result = Decider.Decide(Guid.Empty, null, create, time.GetUtcNow());
        if (result.Refusal is { } refusal)
            return (null, refusal);
        if (result.After is Approval.Pending && await allowances.CoversAsync(request, caller, cancellationToken))
            result = Decider.Decide(Guid.Empty, null, create with { Allowance = new(Guid.Empty, []) }, time.GetUtcNow());
        return (CreatePreview.Of(result.After!), null);
    }
}
