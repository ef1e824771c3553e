using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

[Trait("Tier", "CI")]
public sealed class PostgresNotificationStoreTests() : NotificationStoreTests(DatabaseOptions.Postgres);
