namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteInitiatorListTests(SqliteServices services) : InitiatorListTests(services);
