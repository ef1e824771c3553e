using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

[Trait("Tier", "Exhaustive")]
public sealed class PostgresNotificationStoreTests() : NotificationStoreTests(DatabaseOptions.Postgres);
