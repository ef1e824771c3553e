using Approvals.Application.Cluster;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Api.NamedPolicies;

/// <summary>Adds <c>warnings</c> to the policies in a response.</summary>
public sealed class PolicyResponses(PolicyWarningService warnings, IOlderVersions olderVersions)
{
    public async Task<PolicyDocument> SavedAsync(NamedPolicy policy, CancellationToken cancellationToken) =>
        (await WithWarningsAsync([policy], cancellationToken))[0];

    /// <summary>
    /// For the list and for dry runs. The CLI of version 0.2.0 and earlier compares these two responses member by member, so both must have
    /// the same warnings. While an older node is running, either response can come from that node, so both have none.
    /// </summary>
    public async Task<IReadOnlyList<PolicyDocument>> ComparableAsync(
        IReadOnlyList<NamedPolicy> policies, CancellationToken cancellationToken) =>
        await olderVersions.IsOneRunningAsync(NewFeature.PolicyWarnings, cancellationToken)
            ? [.. policies.Select(policy => policy.ToDocument())]
            : await WithWarningsAsync(policies, cancellationToken);

    private async Task<IReadOnlyList<PolicyDocument>> WithWarningsAsync(
        IReadOnlyList<NamedPolicy> policies, CancellationToken cancellationToken)
    {
        var found = await warnings.FindAsync(policies, cancellationToken);
        var byPolicy = found.ToLookup(warning => warning.Policy, warning => warning.ToView(), StringComparer.Ordinal);
        return [.. policies.Select(policy => policy.ToDocument() with { Warnings = [.. byPolicy[policy.Name]] })];
    }
}
