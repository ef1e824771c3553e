namespace Approvals.Host.Tests.Deployments;

/// <summary>The rules of <see cref="WithSqliteDeployments"/> apply.</summary>
[CollectionDefinition(Name)]
public sealed class WithPostgresDeployments : ICollectionFixture<DeploymentServers.OnPostgres>
{
    public const string Name = "With deployments on PostgreSQL";
}
