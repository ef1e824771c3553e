namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteAgentTests(SqliteServices services) : AgentTests(services);
