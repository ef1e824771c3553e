using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

[Trait("Tier", "Release")]
public sealed class PostgresCrashTests() : CrashTests(DatabaseOptions.Postgres);
