using Approvals.Host.Tests.EndToEnd;

namespace Approvals.Host.Tests.Routing;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
[Trait("Gate", "None")]
public sealed class PostgresRoutingTests(PostgresServices services) : RoutingTests(services);
