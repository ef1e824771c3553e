namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteOperatorLimitTests(SqliteServices services) : OperatorLimitTests(services);
