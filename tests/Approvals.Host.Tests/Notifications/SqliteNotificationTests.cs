namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteNotificationTests(SqliteServices services) : NotificationTests(services);
