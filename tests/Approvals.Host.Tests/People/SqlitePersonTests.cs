namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePersonTests(SqliteServices services) : PersonTests(services);
