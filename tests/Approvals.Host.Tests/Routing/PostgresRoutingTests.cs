using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Routing;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresRoutingTests(PostgresServices services) : RoutingTests(services);
