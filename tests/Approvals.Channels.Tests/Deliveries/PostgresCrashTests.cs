using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

[Trait("Tier", "Exhaustive")]
[Trait("Gate", "None")]
public sealed class PostgresCrashTests() : CrashTests(DatabaseOptions.Postgres);
