using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Notifications;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresNotificationTests(PostgresServices services) : NotificationTests(services);
