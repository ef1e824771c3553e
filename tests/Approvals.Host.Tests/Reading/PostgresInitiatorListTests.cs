namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresInitiatorListTests(PostgresServices services) : InitiatorListTests(services);
