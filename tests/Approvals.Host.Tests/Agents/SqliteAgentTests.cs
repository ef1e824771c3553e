using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Agents;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteAgentTests(SqliteServices services) : AgentTests(services);
