using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Access;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteOperatorLimitTests(SqliteServices services) : OperatorLimitTests(services);
