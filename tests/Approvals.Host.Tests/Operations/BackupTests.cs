using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Host.Tests.Operations;

/// <summary>Runs the database commands of the manual under load, and checks that every acknowledged write survives.</summary>
[Trait("Tier", "Release")]
public sealed partial class BackupTests : IDisposable
{
    private static readonly string[] Pages = ["backup.md", "restore.md", "upgrade.md"];

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-backup-").FullName;
    private readonly ILookup<string, string> blocks = Pages
        .SelectMany(page => Block().Matches(File.ReadAllText(Path.Combine(Root(), "docs/operate", page))))
        .ToLookup(block => block.Groups["language"].Value, block => block.Groups["text"].Value);

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public async Task Dump_under_load_is_restored_with_everything_that_was_acknowledged_before()
    {
        var server = new NpgsqlConnectionStringBuilder(await SharedPostgres.CreateDatabaseAsync());
        var database = Postgres(server, server.Database!);
        var restored = $"{server.Database}_restored";
        string Named(string command) => command.Replace("approvals_restored", restored, StringComparison.Ordinal)
            .Replace(".partial approvals &&", $".partial {server.Database} &&", StringComparison.Ordinal);
        var environment = EnvironmentOf(server);

        Dictionary<Guid, string> acknowledged;
        await using (var load = await Load.StartAsync(database))
        {
            await load.ReachAsync(200);
            acknowledged = load.Acknowledged;
            await ShellAsync(Named(Command("pg_dump")), environment);
            load.Acknowledged.Count.ShouldBeGreaterThan(acknowledged.Count, "approvals were created during the dump");
            await load.ReachAsync(acknowledged.Count + 50);
        }

        await ShellAsync(Named(Command("--single-transaction")), environment);
        var carried = await ShellAsync(
            Command("--from \"Host=$PGHOST;Port=$PGPORT")
                .Replace("Database=approvals", $"Database={server.Database}", StringComparison.Ordinal),
            [
                .. environment, ("Database__Provider", "postgres"),
                ("Database__ConnectionString", Postgres(server, restored).ConnectionString),
            ]);
        carried.ShouldContain("These requests are lost");
        carried.ShouldContain(" 0 faults");
        carried.ShouldContain(" 0 different");
        await ShouldHaveAsync(Postgres(server, restored), acknowledged);
    }

    [Fact]
    public async Task Copy_of_SQLite_under_load_is_restored_moved_to_PostgreSQL_and_migrated_back()
    {
        Directory.CreateDirectory(Path.Combine(directory, "data"));
        var database = new DatabaseOptions { ConnectionString = Path.Combine(directory, "data", "approvals.db") };
        Dictionary<Guid, string> acknowledged;
        await using (var load = await Load.StartAsync(database))
        {
            await load.ReachAsync(200);
            acknowledged = load.Acknowledged;
            await ShellAsync(Command("db backup"));
            load.Acknowledged.Count.ShouldBeGreaterThan(acknowledged.Count, "approvals were created during the backup");
            await load.ReachAsync(acknowledged.Count + 50);
        }

        var verified = await ShellAsync(Command("db restore"));
        verified.ShouldContain(" 0 faults");
        verified.ShouldContain(" 0 different");
        await ShouldHaveAsync(database, acknowledged);

        var server = new NpgsqlConnectionStringBuilder(await SharedPostgres.CreateDatabaseAsync());
        var moved = $"{server.Database}_moved";
        (await ShellAsync(
            Command("db copy").Replace("approvals_moved", moved, StringComparison.Ordinal),
            EnvironmentOf(server))).ShouldContain(" 0 faults");
        await ShouldHaveAsync(Postgres(server, moved), acknowledged);
        await ShellAsync(Command("--successor unused"));

        (await ShellAsync(Command("--to 66"))).ShouldContain("0067_previous_release rolled back");
        var migrated = await ShellAsync(Command("--dry-run"));
        migrated.ShouldContain("0067_previous_release would be applied\n");
        migrated.ShouldContain("0067_previous_release applied\n");
    }

    [Fact]
    public async Task Base_backup_and_log_restore_any_moment()
    {
        var backup = Path.Combine(directory, "backup");
        Directory.CreateDirectory(Path.Combine(backup, "wal"));
        string Placed(string command) => command.Replace("/backup/", backup + "/", StringComparison.Ordinal);
        // PostgreSQL does not run as root, so that its user needs the directory.
        await ShellAsync("chmod -R a+rwx .");
        var archiving = blocks["ini"].Single(block => block.Contains("archive_mode", StringComparison.Ordinal));
        var settings = Placed(archiving).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        await using var server = await PostgresServer.StartNewAsync(settings);
        var original = new DatabaseOptions { Provider = DatabaseOptions.Postgres, ConnectionString = await server.CreateDatabaseAsync() };
        var port = Ports.Free();
        await using (var load = await Load.StartAsync(original))
        {
            await load.ReachAsync(50);
            await ShellAsync(Placed(Command("pg_basebackup")), isPostgres: true, EnvironmentOf(new NpgsqlConnectionStringBuilder(original.ConnectionString)));
            await load.ReachAsync(100);
        }

        // The moment before somebody drops a table.
        var (kept, moment) = await MomentAsync(original);
        await PostgresServer.ExecuteAsync(original.ConnectionString, "DROP TABLE approval_votes CASCADE");
        // The server archives the rest of its log before it ends.
        await server.StopAsync();

        var data = Path.Combine(directory, "data");
        await ShellAsync(
            Placed(Command("recovery.signal")).Replace("2026-01-31 09:30:00+00", moment, StringComparison.Ordinal)
                .Replace("--wait start", $"--options='-p {port}' --wait start", StringComparison.Ordinal),
            isPostgres: true, [("PGDATA", data), .. EnvironmentOf(new NpgsqlConnectionStringBuilder(original.ConnectionString) { Port = port })]);
        try
        {
            var restored = new DatabaseOptions
            {
                Provider = DatabaseOptions.Postgres,
                ConnectionString = original.ConnectionString.Replace($"Port={server.Port}", $"Port={port}", StringComparison.Ordinal),
            };
            await server.StartAsync();
            var previous = new NpgsqlConnectionStringBuilder(original.ConnectionString);
            var carried = await ShellAsync(
                Command("Port=5433").Replace("Database=approvals", $"Database={previous.Database}", StringComparison.Ordinal)
                    .Replace("5433", "$PGPORT", StringComparison.Ordinal),
                [
                    .. EnvironmentOf(previous), ("Database__Provider", "postgres"),
                    ("Database__ConnectionString", restored.ConnectionString),
                ]);
            carried.ShouldContain("No restriction had to be carried over.");
            await ShouldHaveAsync(restored, kept);
        }
        finally
        {
            await ShellAsync($"pg_ctl --pgdata='{data}' --mode=immediate --wait stop", isPostgres: true);
        }
    }

    private static DatabaseOptions Postgres(NpgsqlConnectionStringBuilder server, string database) => new()
    {
        Provider = DatabaseOptions.Postgres,
        ConnectionString = new NpgsqlConnectionStringBuilder(server.ConnectionString) { Database = database }.ConnectionString,
    };

    /// <summary>The variables by which the programs of PostgreSQL find the server.</summary>
    private static (string Name, string Value)[] EnvironmentOf(NpgsqlConnectionStringBuilder server) =>
        [("PGHOST", server.Host!), ("PGPORT", server.Port.ToString(CultureInfo.InvariantCulture)), ("PGUSER", server.Username!)];

    private static async Task<(IReadOnlyDictionary<Guid, string> Kept, string Moment)> MomentAsync(DatabaseOptions database)
    {
        await using var connection = new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        var kept = new Dictionary<Guid, string>();
        await using var command = new NpgsqlCommand("SELECT id, head_hash, clock_timestamp()::text FROM approval_requests", connection);
        await using var row = await command.ExecuteReaderAsync();
        var moment = "";
        while (await row.ReadAsync())
            (kept[row.GetGuid(0)], moment) = (row.GetString(1), row.GetString(2));
        return (kept, moment);
    }

    private static async Task ShouldHaveAsync(DatabaseOptions database, IReadOnlyDictionary<Guid, string> acknowledged)
    {
        acknowledged.ShouldNotBeEmpty();
        await using var services = new ServiceCollection().AddStorage(database).BuildServiceProvider();
        var stored = (await services.GetRequiredService<IJournal>().LoadAsync([.. acknowledged.Keys], default)).Approvals;
        acknowledged.Where(approval => stored.GetValueOrDefault(approval.Key)?.HeadHash != approval.Value).ShouldBeEmpty();
    }

    /// <summary>The block of shell commands that contains this text.</summary>
    private string Command(string text) => blocks["sh"].Single(command => command.Contains(text, StringComparison.Ordinal));

    private Task<string> ShellAsync(string commands, params (string Name, string Value)[] environment) => ShellAsync(commands, isPostgres: false, environment);

    /// <summary>Runs commands in the temporary directory and returns what they print.</summary>
    private async Task<string> ShellAsync(string commands, bool isPostgres, params (string Name, string Value)[] environment)
    {
        var script = commands.Replace("approvals-server", $"dotnet '{TestedPrograms.Server}'", StringComparison.Ordinal);
        string[] words = ["sh", "-euc", $"PATH=\"$PATH:{PostgresServer.Programs}\"; cd '{directory}'; {script}"];
        if (isPostgres && Environment.IsPrivilegedProcess)
            words = ["runuser", "-u", "postgres", "--", .. words];
        var start = new ProcessStartInfo(words[0], words[1..]) { RedirectStandardOutput = true, RedirectStandardError = true, UseShellExecute = false };
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        using var process = Process.Start(start)!;
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        process.ExitCode.ShouldBe(0, await output + await errors);
        return await output;
    }

    private static string Root()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Approvals.sln")))
            folder = Path.GetDirectoryName(folder) ?? throw new InvalidOperationException("The repository was not found.");
        return folder;
    }

    [GeneratedRegex("```(?<language>[a-z]+)\n(?<text>.*?)```", RegexOptions.Singleline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Block();

    /// <summary>Creates some 400 approvals a second, and remembers which of them were acknowledged.</summary>
    private sealed class Load : IAsyncDisposable
    {
        /// <summary>Between two approvals of one writer, because everything that is created has to be restored, copied and verified again.</summary>
        private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(40);

        private readonly System.Collections.Concurrent.ConcurrentDictionary<Guid, string> acknowledged = new();
        private readonly CancellationTokenSource end = new();
        private readonly ServiceProvider services;
        private readonly Task writers;

        private Load(ServiceProvider services)
        {
            this.services = services;
            writers = Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(WriteAsync)));
        }

        public static async Task<Load> StartAsync(DatabaseOptions database)
        {
            var storage = new ServiceCollection().AddStorage(database).BuildServiceProvider();
            await storage.GetRequiredService<ISchema>().PrepareAsync(default);
            return new Load(storage);
        }

        public Dictionary<Guid, string> Acknowledged => acknowledged.ToDictionary();

        public Task ReachAsync(int count) => Eventually.Async(() => acknowledged.Count >= count || writers.IsFaulted, because: "no approvals were created");

        public async ValueTask DisposeAsync()
        {
            await end.CancelAsync();
            await writers;
            await services.DisposeAsync();
            end.Dispose();
        }

        private async Task WriteAsync()
        {
            var journal = services.GetRequiredService<IJournal>();
            using var timer = new PeriodicTimer(Interval);
            while (!end.IsCancellationRequested)
            {
                await timer.WaitForNextTickAsync();
                var now = (await journal.LoadAsync([], default)).DatabaseTime;
                var entry = CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create());
                (await journal.AppendAsync(entry, default)).Accepted.ShouldBeTrue();
                acknowledged[entry.Id] = entry.After.HeadHash;
            }
        }
    }
}
