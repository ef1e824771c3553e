using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

public sealed class SqliteCrashTests() : CrashTests(DatabaseOptions.Sqlite);
