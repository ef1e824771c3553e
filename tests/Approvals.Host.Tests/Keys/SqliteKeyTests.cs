namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteKeyTests(SqliteServices services) : KeyTests(services);
