using Approvals.Storage.Migrations;

namespace Approvals.Storage.Tests.Migrations;

public sealed class MigrationCostTests
{
    private const int LastOfVersion020 = 35;

    [Theory]
    [InlineData("CREATE UNIQUE INDEX a\n  ON big (id);", "big")]
    [InlineData("ALTER TABLE big\n  ALTER COLUMN id TYPE text;", "big")]
    [InlineData("UPDATE big SET id = 1;", "big")]
    [InlineData("INSERT INTO big (id)\nSELECT id FROM big;", "big")]
    [InlineData("ALTER TABLE big ADD COLUMN id text;", "")]
    [InlineData("CREATE TABLE fresh (id text);\nCREATE INDEX a ON fresh (id);", "")]
    public void Work_on_the_rows_of_an_existing_table_grows_with_the_data(string sql, string tables) =>
        string.Join(',', MigrationCost.TablesOf(new Migration(9999, "test", sql))).ShouldBe(tables);

    [Fact]
    public void No_PostgreSQL_migration_after_version_020_grows_with_the_data() =>
        Migration.Of(SqlDialect.Postgres, "Migrations")
            .Where(migration => migration.Version > LastOfVersion020 && MigrationCost.TablesOf(migration).Count > 0)
            .Select(migration => migration.ToString())
            .ShouldBeEmpty("Move that work into an IRebuild, because a migration blocks writes and startup.");
}
