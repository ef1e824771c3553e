using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Routing;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
[Trait("Gate", "Excluded")]
public sealed class PostgresRoutingTests(PostgresServices services) : RoutingTests(services);
