namespace Approvals.Host.Tests.Support.Services;

/// <summary>
/// Shares the service on SQLite among classes, because a start costs more than most tests. They run one after the other. A test looks only at its own
/// approvals and counts only what its own people did.
/// </summary>
[CollectionDefinition(Name)]
public sealed class WithSqliteServices : ICollectionFixture<SqliteServices>
{
    public const string Name = "With the services on SQLite";
}
