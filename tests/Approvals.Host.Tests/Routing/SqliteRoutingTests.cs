using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Routing;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteRoutingTests(SqliteServices services) : RoutingTests(services);
