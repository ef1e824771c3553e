using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Reading;

[Collection(SeededPostgres.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresReaderTests(SeededPostgres seeded, ITestOutputHelper output) : ReaderContract(seeded, output);
