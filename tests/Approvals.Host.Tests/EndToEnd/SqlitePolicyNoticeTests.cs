namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePolicyNoticeTests(SqliteServices services) : PolicyNoticeTests(services);
