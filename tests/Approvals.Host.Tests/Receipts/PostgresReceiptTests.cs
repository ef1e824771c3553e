using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Receipts;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresReceiptTests(PostgresServices services, Jose jose) : ReceiptTests(services, jose);
