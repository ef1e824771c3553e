namespace Approvals.Host.Tests.Accounts;

/// <summary>
/// Shares the servers with local accounts and default settings. A test takes its names from <see cref="Support.Unique"/>. It leaves no
/// request pending that any approver can vote on, because that request would appear in the lists of other tests.
/// </summary>
[CollectionDefinition(Name)]
public sealed class WithLocalSite : ICollectionFixture<SharedLocalSite>
{
    public const string Name = "With local accounts";
}
