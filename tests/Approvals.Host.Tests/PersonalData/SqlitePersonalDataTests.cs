namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePersonalDataTests(SqliteServices services) : PersonalDataTests(services);
