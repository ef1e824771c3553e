using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Redeeming;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteCollectedDecisionTests(SqliteServices services) : CollectedDecisionTests(services);
