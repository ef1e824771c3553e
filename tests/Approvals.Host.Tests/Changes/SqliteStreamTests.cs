using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Changes;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteStreamTests(SqliteServices services) : StreamTests(services)
{
    protected override Task<Service> StartOwnAsync() => Task.FromResult(new Service("sqlite", null));
}
