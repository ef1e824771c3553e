using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Reading;

[Collection(SeededSqlite.Name)]
[Trait("Tier", "CI")]
public sealed class SqliteReaderTests(SeededSqlite seeded, ITestOutputHelper output) : ReaderContract(seeded, output);
