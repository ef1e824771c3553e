namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteAllowanceTests(SqliteServices services) : AllowanceTests(services);
