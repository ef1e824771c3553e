namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
[Trait("Gate", "None")]
public sealed class PostgresAgentTests(PostgresServices services) : AgentTests(services);
