namespace Approvals.Host.Tests.Support.Services;

/// <summary>Each test has its own policy or concurrency group, and a freeze covers only the policy of its test.</summary>
[CollectionDefinition(Name)]
public sealed class WithTokenIssuingNodes : ICollectionFixture<TokenIssuingNodes>
{
    public const string Name = "With nodes that issue tokens";
}
