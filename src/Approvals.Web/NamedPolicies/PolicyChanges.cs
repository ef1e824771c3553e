using Approvals.Application.Allowances;
using Approvals.Application.NamedPolicies;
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
        {
            log.LogInformation("{Operator} saved version {Version} of policy {Policy}", caller.Name.Text, saved.Version, name);
            await allowances.EndOutdatedAsync(name, caller, cancellationToken);
        }

        return result;
    }

    /// <summary>Adds a service to a policy's requesters, unless the policy already binds it.</summary>
    /// <returns>Why the service could not be bound; null on success.</returns>
    public async Task<string?> BindAsync(string name, Principal service, Caller caller, CancellationToken cancellationToken)
    {
        if (await policies.FindAsync(name, null, caller, cancellationToken) is not { } policy)
            return "The policy no longer exists.";
        if (policy.Binds(new Caller(service, [], Roles.Requester)))
            return null;
        if (service.Name.Contains('*', StringComparison.Ordinal))
            return "A policy would read the * in the service name as a wildcard.";
        var result = await SaveAsync(name, policy.Document with { Requesters = [.. policy.Document.Requesters ?? [], service.Text] }, caller, policy.Version, cancellationToken);
        return result.Policy is not null ? null : result.Errors?.Values.First()[0] ?? "The policy has just changed. Try again.";
    }
}
