using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Notifications;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteNotificationTests(SqliteServices services) : NotificationTests(services);
