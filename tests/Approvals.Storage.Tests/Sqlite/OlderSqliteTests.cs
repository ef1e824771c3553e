using Approvals.Application.Journal;
using Approvals.Storage.Backups;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Sqlite;

/// <summary>The program <c>sqlite3</c> 3.37, as on Ubuntu 22.04, works with the file. It has none of the server's functions.</summary>
[Trait("Tier", "Release")]
public sealed class OlderSqliteTests : JournalContract
{
    private const string Statements = """
        BEGIN; UPDATE approval_requests SET request = json_object(); ROLLBACK;
        PRAGMA integrity_check;
        SELECT count(*) FROM approval_requests;
        SELECT count(*) FROM akka_journal;
        """;

    private string DatabasePath => ((SqliteFile)Database).Path;

    private ISchema Schema => Services.GetRequiredService<ISchema>();

    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();

    [Fact]
    public async Task New_database_and_its_backup_can_be_read()
    {
        await CreatedAsync();
        var backup = DatabasePath + ".backup";

        SqliteBackup.Write(Database.Options(), backup, BackupObserver.None, default);

        await ShouldBeReadableAsync(DatabasePath);
        await ShouldBeReadableAsync(backup);
    }

    [Fact]
    public async Task Database_of_version_0_7_0_can_be_read_after_the_upgrade()
    {
        await CreatedAsync();
        await Database.UseSchemaAsync(59);
        var failure = await Should.ThrowAsync<InvalidOperationException>(() => ShouldBeReadableAsync(DatabasePath));
        failure.Message.ShouldContain("malformed database schema");

        await Schema.PrepareAsync(default);

        await ShouldBeReadableAsync(DatabasePath);
    }

    [Fact]
    public async Task Database_whose_columns_had_to_be_filled_can_be_read()
    {
        await CreatedAsync();
        await Database.UseSchemaAsync(28);

        await Schema.PrepareAsync(default);

        await ShouldBeReadableAsync(DatabasePath);
    }

    private static async Task ShouldBeReadableAsync(string path) =>
        (await Tool.RunAsync(CondaPrograms.PathOf("sqlite3"), "-bail", path, Statements)).ShouldBe("ok\n1\n1\n");
}
