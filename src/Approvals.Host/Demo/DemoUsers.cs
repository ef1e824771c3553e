using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Web.SignIn;

namespace Approvals.Host.Demo;

/// <summary>
/// Offers the demo's approvers on the sign-in page, with <c>--demo</c> and after the <c>demo</c> command has added its policies.
/// </summary>
public sealed class DemoUsers(bool isDemoMode, ICurrentPolicies policies) : ISampleUsers
{
    private readonly Lazy<IReadOnlyList<SampleUser>> approvers = new(DemoCommand.ReadApprovers);
    private readonly Lazy<IReadOnlyList<string>> policyNames = new(DemoCommand.ReadPolicyNames);

    public async Task<IReadOnlyList<SampleUser>> ListAsync() =>
        isDemoMode || HasSampleData(await policies.KnownAsync()) ? approvers.Value : [];

    private bool HasSampleData(PolicySet known) => policyNames.Value.All(name => known.Find(name) is not null);
}
