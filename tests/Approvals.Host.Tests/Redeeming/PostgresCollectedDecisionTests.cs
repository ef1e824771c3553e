namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresCollectedDecisionTests(PostgresServices services) : CollectedDecisionTests(services);
