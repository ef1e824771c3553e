using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Reading;

[Collection(SeededPostgres.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresPagesTests(SeededPostgres seeded, ITestOutputHelper output) : PagesContract(seeded, output);
