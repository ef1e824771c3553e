using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

[CollectionDefinition(Name)]
public sealed class SeededSqlite : SeededDatabase, ICollectionFixture<SeededSqlite>
{
    public const string Name = "seeded SQLite";

    private protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
