namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresReceiptTests(PostgresServices services, Jose jose) : ReceiptTests(services, jose);
