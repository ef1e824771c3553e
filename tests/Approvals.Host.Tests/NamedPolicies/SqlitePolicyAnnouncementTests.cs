namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePolicyAnnouncementTests(SqliteServices services) : PolicyAnnouncementTests(services);
