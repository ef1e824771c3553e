using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Allowances;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteAllowanceTests(SqliteServices services) : AllowanceTests(services);
