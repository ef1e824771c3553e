using Approvals.Application.Journal;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Operations;

/// <summary>A SQLite database that has lost its data never becomes a new installation unnoticed.</summary>
[Trait("Tier", "CI")]
public sealed class LostDatabaseTests : IDisposable
{
    private const string Remedy = "restore a backup with 'db restore FILE'";

    private static readonly User Root = User.Of("root@example.com", ["operator"]);

    private readonly string folder = Directory.CreateTempSubdirectory("approvals-lost-").FullName;

    public enum Loss
    {
        Truncated,
        Deleted,
        WithoutTables,
    }

    private string Database => Path.Combine(folder, "approvals.db");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData(Loss.Truncated)]
    [InlineData(Loss.Deleted)]
    [InlineData(Loss.WithoutTables)]
    public async Task Server_does_not_start_until_a_backup_is_restored(Loss loss)
    {
        var backup = Path.Combine(folder, "backup.db");
        await using (var used = new Service("sqlite", Database))
        {
            (await used.SendAsync(Root, HttpMethod.Put, "/api/policies/deploy", new { approvers = new[] { "user:ann" } })).Expect(201);
            await RunAsync(0, "db", "backup", backup);
        }

        await SqliteLock.WaitForReleaseAsync(Database);
        await LoseAsync(loss);

        await ShouldRefuseToPrepareAsync();
        await ShouldRefuseToPrepareAsync();
        await RunAsync(0, "db", "restore", backup);
        await using var restored = new Service("sqlite", Database);
        (await restored.GetAsync(Root, "/api/policies/deploy")).Expect(200);
    }

    /// <summary>Earlier releases leave an empty lock file. A copy of a folder can have SQLite's files without it.</summary>
    [Theory]
    [InlineData(".lock", 0)]
    [InlineData("-wal", 4096)]
    [InlineData("-shm", 4096)]
    [InlineData("-journal", 4096)]
    public async Task Leftover_file_prevents_a_new_database_until_the_named_files_are_deleted(string suffix, int length)
    {
        await File.WriteAllBytesAsync(Database, []);
        await File.WriteAllBytesAsync(Database + suffix, new byte[length]);

        var refusal = await RunAsync(1, "db", "migrate");

        new FileInfo(Database).Length.ShouldBe(0);
        new FileInfo(Database + suffix).Length.ShouldBe(length);
        foreach (var file in Directory.GetFiles(folder).Where(file => file != Database))
        {
            refusal.ShouldContain(file);
            File.Delete(file);
        }

        await RunAsync(0, "db", "migrate");
    }

    [Theory]
    [InlineData(Loss.Truncated)]
    [InlineData(Loss.Deleted)]
    public async Task Commands_name_the_remedy_and_create_no_database(Loss loss)
    {
        await RunAsync(0, "db", "migrate");
        await LoseAsync(loss);

        string[] commands =
        [
            "doctor", "db migrate", "db migrate --dry-run", "db reactivate --successor unused", "audit verify",
            "rebuild", "invite ann@example.com --role operator",
        ];
        foreach (var command in commands)
            (await RunAsync(1, command.Split(' '))).ShouldContain(Remedy, customMessage: command);
        await RunAsync(1, "db", "carry-over", "--none");
        await RunAsync(1, "db", "backup", Path.Combine(folder, "backup.db"));

        await ShouldRefuseToPrepareAsync();
    }

    [Theory]
    [InlineData(Loss.Truncated)]
    [InlineData(Loss.WithoutTables)]
    public async Task Empty_file_in_an_unused_folder_becomes_a_new_installation(Loss content)
    {
        await LoseAsync(content);
        (await RunAsync(0, "doctor")).ShouldNotContain(Remedy);

        await using var service = new Service("sqlite", Database);

        (await service.GetAsync(Root, "/api/policies")).Expect(200);
    }

    [Fact]
    public async Task Interrupted_first_start_can_be_repeated()
    {
        var options = new DatabaseOptions { ConnectionString = Database };
        await using (var storage = new ServiceCollection().AddStorage(options).BuildServiceProvider())
        {
            var interrupted = storage.GetRequiredService<ISchema>().PrepareAsync(new CancellationToken(canceled: true));
            await Should.ThrowAsync<OperationCanceledException>(interrupted);
        }

        File.Exists(Database + ".lock").ShouldBeTrue();
        await RunAsync(0, "db", "migrate");

        await LoseAsync(Loss.Truncated);
        await ShouldRefuseToPrepareAsync();
    }

    private async Task LoseAsync(Loss loss)
    {
        await File.WriteAllBytesAsync(Database, []);
        if (loss == Loss.Deleted)
            File.Delete(Database);
        if (loss != Loss.WithoutTables)
            return;
        await using var connection = new SqliteConnection($"Data Source={Database};Pooling=false");
        await connection.OpenAsync();
        await using var vacuum = new SqliteCommand("VACUUM", connection);
        await vacuum.ExecuteNonQueryAsync();
        new FileInfo(Database).Length.ShouldBeGreaterThan(0);
    }

    private async Task ShouldRefuseToPrepareAsync()
    {
        var options = new DatabaseOptions { ConnectionString = Database };
        await using var storage = new ServiceCollection().AddStorage(options).BuildServiceProvider();
        var refusal = await Should.ThrowAsync<SchemaException>(storage.GetRequiredService<ISchema>().PrepareAsync(default));
        refusal.Message.ShouldContain(Remedy);
    }

    private async Task<string> RunAsync(int exitCode, params string[] command)
    {
        await using var output = new StringWriter();
        var settings = Settings.Read(("Database:ConnectionString", Database), ("PublicUrl", "https://approvals.example.com"));
        (await OperatorCommands.RunAsync(command, () => settings, output, output)).ShouldBe(exitCode, output.ToString());
        return output.ToString();
    }
}
