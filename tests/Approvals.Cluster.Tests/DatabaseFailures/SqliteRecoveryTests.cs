using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Microsoft.Data.Sqlite;

namespace Approvals.Cluster.Tests.DatabaseFailures;

/// <summary>Runs the real server and its commands against full, read-only and damaged storage.</summary>
[Trait("Tier", "Release")]
public sealed partial class SqliteRecoveryTests : IAsyncLifetime
{
    private readonly NodesOnDatabase site = NodesOnDatabase.Sqlite();
    private readonly SmallDisk disk = new(megabytes: 16);

    private string Backup => Path.Combine(site.Directory, "backup.db");

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await site.DisposeAsync();
        disk.Dispose();
    }

    [Fact]
    public async Task Backup_onto_a_full_volume_and_a_killed_backup_leave_nothing_that_can_be_restored()
    {
        var node = await site.StartNodeAsync();
        var id = await CreateAsync(node);
        await AddBallastAsync();

        (await FailAsync("db", "backup", Path.Combine(disk.Path, "backup.db"))).ShouldContain($"The disk that holds {disk.Path} is full");
        disk.Fill();
        (await FailAsync("db", "backup", Path.Combine(disk.Path, "backup.db"))).ShouldContain("is full");
        disk.Free();
        Directory.GetFileSystemEntries(disk.Path).ShouldBeEmpty();

        var leftover = await KillDuringBackupAsync();
        File.Exists(Backup).ShouldBeFalse();
        (await FailAsync("db", "restore", leftover)).ShouldContain("unfinished copy");
        (await SucceedAsync("db", "backup", Backup)).ShouldContain($"Removed {leftover}");
        File.Exists(leftover).ShouldBeFalse();

        (await FailAsync("db", "restore", Backup)).ShouldContain("Stop the server");
        await node.KillAsync();
        SqliteFaults.Truncate(Backup, new FileInfo(Backup).Length / 2);
        (await FailAsync("db", "restore", Backup)).ShouldContain("is truncated");
        (await site.ReadAsync("SELECT id FROM approval_requests")).ShouldBe([id]);
    }

    [Fact]
    public async Task Zeroed_page_is_named_by_the_log_and_the_backup_and_is_repaired_by_a_restore()
    {
        Directory.CreateDirectory(Path.GetDirectoryName(site.SqliteFile)!);
        await File.WriteAllTextAsync(site.SqliteFile, "");
        var node = await site.StartNodeAsync();
        await Eventually.Async(() => node.Output.Contains("Creating the database", StringComparison.Ordinal));
        var kept = await CreateAsync(node);
        await SucceedAsync("db", "backup", Backup);
        var lost = await CreateAsync(node);
        await node.StopAsync();
        var page = await site.ReadAsync("SELECT rootpage FROM sqlite_master WHERE name = 'approval_assignees'");
        SqliteFaults.ZeroPage(site.SqliteFile, long.Parse(page[0], CultureInfo.InvariantCulture));

        (await FailAsync("db", "backup", Backup + "2")).ShouldContain("The table approval_assignees or one of its indexes is damaged");
        await node.StartAsync();
        (await TryCreateAsync(node)).ShouldBe(HttpStatusCode.ServiceUnavailable);
        using (var ready = await node.Client.GetAsync(new Uri("/health/ready", UriKind.Relative)))
            ready.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        (await IsRefusingAsync(node)).ShouldBeTrue();
        await Eventually.Async(() => node.Output.Contains("approvals.db is damaged", StringComparison.Ordinal));

        await node.KillAsync();
        (await SucceedAsync("db", "restore", Backup)).ShouldContain(lost);
        await node.StartAsync();
        var later = await CreateAsync(node);
        (await site.ReadAsync("SELECT id FROM approval_requests")).ShouldBe([kept, later], ignoreOrder: true);
    }

    [Fact]
    public async Task Full_disk_sets_the_gauge_until_it_has_room_and_a_read_only_folder_is_named()
    {
        var file = Path.Combine(disk.Path, "approvals.db");
        var node = await site.StartNodeAsync(("Database__ConnectionString", file));
        (await IsRefusingAsync(node)).ShouldBeFalse();

        disk.Fill();
        await Eventually.Async(async () => await TryCreateAsync(node) == HttpStatusCode.ServiceUnavailable);
        await Eventually.Async(() => IsRefusingAsync(node));
        await Eventually.Async(() => node.Output.Contains("is full", StringComparison.Ordinal));
        disk.Free();
        await Eventually.Async(async () => !await IsRefusingAsync(node));
        await CreateAsync(node);

        await node.StopAsync();
        Shell.Run("mount", "-o", "remount,ro", disk.Path);
        var refusal = await FailAsync("--urls", "http://127.0.0.1:0", "--Database:ConnectionString=" + file);
        refusal.ShouldContain($"cannot write to the folder {disk.Path}");
        refusal.ShouldNotContain("in use");
    }

    /// <summary>Makes the database larger than the small disk, and its backup long enough to be killed.</summary>
    private async Task AddBallastAsync()
    {
        await using var connection = new SqliteConnection($"Data Source={site.SqliteFile};Pooling=False");
        await connection.OpenAsync();
        await using var command = new SqliteCommand("CREATE TABLE ballast AS SELECT zeroblob(100000000) AS bytes", connection);
        await command.ExecuteNonQueryAsync();
    }

    /// <returns>The file that the backup left.</returns>
    private async Task<string> KillDuringBackupAsync()
    {
        using var backup = Start("db", "backup", Backup);
        var folder = new DirectoryInfo(site.Directory);
        SpinWait.SpinUntil(() => folder.GetFiles("*.approvals-partial") is [{ Length: > 0 }], Eventually.DefaultDeadline).ShouldBeTrue();
        backup.Kill();
        await backup.WaitForExitAsync();
        return folder.GetFiles("*.approvals-partial").ShouldHaveSingleItem().FullName;
    }

    private Task<string> SucceedAsync(params string[] arguments) => RunAsync(0, arguments);

    private Task<string> FailAsync(params string[] arguments) => RunAsync(1, arguments);

    private async Task<string> RunAsync(int exitCode, string[] arguments)
    {
        using var process = Start(arguments);
        try
        {
            var output = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync())
                .WaitAsync(Eventually.DefaultDeadline);
            await process.WaitForExitAsync();
            process.ExitCode.ShouldBe(exitCode, string.Concat(output));
            return string.Concat(output);
        }
        finally
        {
            process.Kill();
        }
    }

    private Process Start(params string[] args) => Process.Start(new ProcessStartInfo("dotnet", [TestedPrograms.Server, .. args])
    {
        WorkingDirectory = site.Directory,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
        UseShellExecute = false,
    })!;

    private static async Task<bool> IsRefusingAsync(HostProcess node)
    {
        var gauge = RefusingGauge().Match(await node.Client.GetStringAsync(new Uri("/metrics", UriKind.Relative)));
        gauge.Success.ShouldBeTrue();
        return gauge.Groups["value"].Value == "1";
    }

    private static async Task<string> CreateAsync(HostProcess node)
    {
        using var response = await PostAsync(node);
        response.StatusCode.ShouldBe(HttpStatusCode.Created);
        return JsonElement.Parse(await response.Content.ReadAsStringAsync()).GetProperty("id").GetString()!;
    }

    private static async Task<HttpStatusCode> TryCreateAsync(HostProcess node)
    {
        using var response = await PostAsync(node);
        return response.StatusCode;
    }

    private static async Task<HttpResponseMessage> PostAsync(HostProcess node)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/approvals");
        request.Headers.Authorization = new("Bearer", Tokens.Create("ci@example.com", ["requester"], []));
        request.Content = JsonContent.Create(JsonElement.Parse("""{"title":"Deploy","approvers":["user:ann@example.com"]}"""));
        return await node.Client.SendAsync(request);
    }

    [GeneratedRegex("""approvals_database_refusing\{.*calls="writes".*\} (?<value>[01])""", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex RefusingGauge();
}
