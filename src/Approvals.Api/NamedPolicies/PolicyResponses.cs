using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Api.NamedPolicies;

/// <summary>Adds <c>warnings</c> to the policies in a response.</summary>
public sealed class PolicyResponses(PolicyWarningService warnings)
{
    public async Task<PolicyDocument> WithWarningsAsync(NamedPolicy policy, CancellationToken cancellationToken) =>
        (await WithWarningsAsync([policy], cancellationToken))[0];

    public async Task<IReadOnlyList<PolicyDocument>> WithWarningsAsync(
        IReadOnlyList<NamedPolicy> policies, CancellationToken cancellationToken)
    {
        var found = await warnings.FindAsync(policies, cancellationToken);
        var byPolicy = found.ToLookup(warning => warning.Policy, warning => warning.ToView(), StringComparer.Ordinal);
        return [.. policies.Select(policy => policy.ToDocument() with { Warnings = [.. byPolicy[policy.Name]] })];
    }
}
