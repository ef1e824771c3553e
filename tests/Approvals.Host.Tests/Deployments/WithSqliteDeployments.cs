namespace Approvals.Host.Tests.Deployments;

/// <summary>
/// Each test deploys its own service.
/// A class that freezes an environment, or reads all requests of a policy, has its own server.
/// </summary>
[CollectionDefinition(Name)]
public sealed class WithSqliteDeployments : ICollectionFixture<DeploymentServers.OnSqlite>
{
    public const string Name = "With deployments on SQLite";
}
