using Approvals.Host.Tests.Accounts;

namespace Approvals.Host.Tests.Review;

/// <summary>
/// Each test has its own people and policy names, and every request names its approvers.
/// A test that creates a freeze, or a policy that everyone can use, needs its own server.
/// </summary>
[CollectionDefinition(Name)]
public sealed class WithRequestPages : ICollectionFixture<SharedLocalSite>
{
    public const string Name = "With request pages for local accounts";
}
