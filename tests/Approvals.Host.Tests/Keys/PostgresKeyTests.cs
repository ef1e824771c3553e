namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresKeyTests(PostgresServices services) : KeyTests(services);
