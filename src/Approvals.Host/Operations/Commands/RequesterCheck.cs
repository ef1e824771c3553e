using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.ApiKeys;

namespace Approvals.Host.Operations.Commands;

/// <summary>Lists the requesters who can choose their approvers or their policy. Both can be intended, so neither is an error.</summary>
internal static class RequesterCheck
{
    public static async Task<IEnumerable<Finding>> RunAsync(IServiceProvider storage, AuthOptions auth, CancellationToken cancellationToken)
    {
        var changes = await storage.GetRequiredService<INamedPolicyStore>().NewestAsync(cancellationToken);
        var policies = new PolicySet(changes.Select(change => change.ToPolicy()));
        var configured = new ConfiguredApiKeys(auth.ApiKeys, auth.Workloads.Select(entry => entry.Service));
        var keys = new RequesterKeys(storage.GetRequiredService<IApiKeyStore>(), configured, TimeProvider.System);
        var finder = new PolicyChoiceFinder(keys, storage.GetRequiredService<IMembershipReader>());
        var choices = await finder.FindAsync(policies, cancellationToken);
        return Unbound(policies, await keys.ListAsync(cancellationToken)).Concat(choices.Select(FindingOf));
    }

    private static Finding FindingOf(PolicyChoice choice) =>
        Finding.Warning("policies", choice.Problem, PolicyChoice.Remedy) with { Code = "policy-choice" };

    private static IEnumerable<Finding> Unbound(PolicySet policies, IEnumerable<Caller> services)
    {
        const string Remedy = "add them to a policy's requesters; see /docs/guide/policies";
        var names = services.Where(caller => !policies.IsBound(caller)).Select(caller => caller.Self.Text)
            .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList();
        var problem = $"no named policy lists {string.Join(", ", names)}, so anyone with their credentials can choose their own approvers";
        return names.Count == 0 ? [] : [Finding.Warning("policies", problem, Remedy) with { Code = "unbound-requesters" }];
    }
}
