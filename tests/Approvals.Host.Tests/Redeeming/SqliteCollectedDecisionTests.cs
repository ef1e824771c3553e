namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteCollectedDecisionTests(SqliteServices services) : CollectedDecisionTests(services);
