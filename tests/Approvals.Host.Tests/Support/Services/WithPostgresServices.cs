namespace Approvals.Host.Tests.Support.Services;

/// <summary>Shares the two nodes on PostgreSQL among the same classes. A test that drains or stops a node starts its own.</summary>
[CollectionDefinition(Name)]
public sealed class WithPostgresServices : ICollectionFixture<PostgresServices>
{
    public const string Name = "With the services on PostgreSQL";
}
