using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Reading;

[Collection(SeededSqlite.Name)]
public sealed class SqlitePagesTests(SeededSqlite seeded, ITestOutputHelper output) : PagesContract(seeded, output);
