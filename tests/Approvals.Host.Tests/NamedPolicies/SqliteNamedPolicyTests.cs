namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteNamedPolicyTests(SqliteServices services) : NamedPolicyTests(services);
