using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Keys;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteKeyTests(SqliteServices services) : KeyTests(services);
