namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteApprovalLifecycleTests(SqliteServices services) : ApprovalLifecycleTests(services);
