using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

[Trait("Tier", "Exhaustive")]
public sealed class PostgresDispatchTests() : DispatchTests(DatabaseOptions.Postgres);
