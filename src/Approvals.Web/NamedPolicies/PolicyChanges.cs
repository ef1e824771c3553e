using Approvals.Application.Allowances;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Web.NamedPolicies;

/// <summary>Checks and saves the policy changes that operators make on pages.</summary>
internal sealed class PolicyChanges(
    NamedPolicyService policies, AllowanceService allowances, PolicyWarningService warnings, ILogger<NamedPolicyService> log)
{
    public Task<IReadOnlyList<PolicyWarning>> WarningsAsync(NamedPolicy policy, CancellationToken cancellationToken) =>
        warnings.FindAsync([policy], cancellationToken);

    /// <param name="version">The version that the policy must have; 0 if it must not exist.</param>
    public async Task<PolicyPutResult> SaveAsync(string name, PolicyDocument document, Caller caller, int version, CancellationToken cancellationToken)
    {
        var result = await policies.PutAsync(name, document, caller, [version], isDryRun: false, cancellationToken);
        if (result.Policy is { } saved)
            await CompleteAsync(saved, caller, cancellationToken);
        return result;
    }

    /// <param name="version">The version that the policy must have.</param>
    /// <returns>Null if the policy is deleted; otherwise why it is not.</returns>
    public async Task<Refusal?> DeleteAsync(string name, int version, Caller caller, CancellationToken cancellationToken)
    {
        if (await policies.DeleteAsync(name, caller, [version], key: null, cancellationToken) is { } refusal)
            return refusal;
        log.LogInformation("{Operator} deleted policy {Policy}", caller.Name.Text, name);
        await allowances.EndOutdatedAsync(name, caller, cancellationToken);
        return null;
    }

    /// <summary>Ends the allowances that a stored change has made outdated.</summary>
    public async Task CompleteAsync(NamedPolicy saved, Caller caller, CancellationToken cancellationToken)
    {
        log.LogInformation("{Operator} saved version {Version} of policy {Policy}", caller.Name.Text, saved.Version, saved.Name);
        await allowances.EndOutdatedAsync(saved.Name, caller, cancellationToken);
    }
}
