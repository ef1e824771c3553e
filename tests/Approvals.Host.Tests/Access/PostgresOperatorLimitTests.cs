namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresOperatorLimitTests(PostgresServices services) : OperatorLimitTests(services);
