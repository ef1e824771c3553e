namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePolicyApiTests(SqliteServices services) : PolicyApiTests(services);
