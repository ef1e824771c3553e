using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Receipts;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteReceiptTests(SqliteServices services, Jose jose) : ReceiptTests(services, jose);
