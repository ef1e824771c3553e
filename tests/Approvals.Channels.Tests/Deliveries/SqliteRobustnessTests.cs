using Approvals.Storage;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>The same steps as on PostgreSQL. Its own statements for deliveries are in <see cref="SqliteDispatchTests"/>.</summary>
[Trait("Tier", "Release")]
public sealed class SqliteRobustnessTests() : RobustnessTests(DatabaseOptions.Sqlite);
