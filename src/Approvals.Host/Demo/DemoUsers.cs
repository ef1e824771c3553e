using Approvals.Application.NamedPolicies;
using Approvals.Web.SignIn;

namespace Approvals.Host.Demo;

/// <summary>
/// Offers the demo's approvers on the sign-in page, with <c>--demo</c> and after the <c>demo</c> command has added its policies.
/// </summary>
public sealed class DemoUsers(bool isDemoMode, ICurrentPolicies policies) : ISampleUsers
{
    private static readonly Lazy<DemoScript> Script = new(DemoScript.Load);

    public async Task<IReadOnlyList<SampleUser>> ListAsync()
    {
        if (!isDemoMode && !HasSampleData(await policies.KnownAsync()))
            return [];
        var approvers = Script.Value.People.Where(person => person.Roles.Contains("approver", StringComparer.Ordinal));
        return [.. approvers.Select(person => new SampleUser(person.Name, person.Roles, person.Groups))];
    }

    private static bool HasSampleData(Domain.NamedPolicies.PolicySet known) =>
        Script.Value.Policies.All(policy => known.Find(policy.Name) is not null);
}
