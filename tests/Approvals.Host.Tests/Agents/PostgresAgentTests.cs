namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
[Trait("Gate", "Excluded")]
public sealed class PostgresAgentTests(PostgresServices services) : AgentTests(services);
