using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

[Trait("Tier", "CI")]
public sealed class PostgresDispatchTests() : DispatchTests(DatabaseOptions.Postgres);
