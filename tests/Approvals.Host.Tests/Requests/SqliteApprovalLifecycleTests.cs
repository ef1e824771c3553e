using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Requests;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteApprovalLifecycleTests(SqliteServices services) : ApprovalLifecycleTests(services);
