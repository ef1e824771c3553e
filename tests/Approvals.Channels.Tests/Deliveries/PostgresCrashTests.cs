using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

public sealed class PostgresCrashTests() : CrashTests(DatabaseOptions.Postgres);
