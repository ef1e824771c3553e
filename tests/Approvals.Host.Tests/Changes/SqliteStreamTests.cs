namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteStreamTests(SqliteServices services) : StreamTests(services)
{
    protected override Task<Service> StartOwnAsync() => Task.FromResult(new Service("sqlite", null));
}
