namespace Approvals.Host.Tests.Support.Services;

/// <summary>Shares one service among the classes that break its connection, which run one after the other.</summary>
[CollectionDefinition(Name)]
public sealed class WithBreakableDatabase : ICollectionFixture<ServiceWithBreakableDatabase>
{
    public const string Name = "With a breakable database";
}
