namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteReceiptTests(SqliteServices services, Jose jose) : ReceiptTests(services, jose);
