namespace Approvals.Host.Tests.Auth.Workloads;

[CollectionDefinition(Name)]
public sealed class WithSqlitePipeline : ICollectionFixture<SqlitePipeline>
{
    public const string Name = "With workloads on SQLite";
}
