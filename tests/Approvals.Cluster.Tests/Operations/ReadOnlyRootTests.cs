using System.Globalization;
using System.IO.Compression;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Operations;

/// <summary>Runs the server as <c>docker run --read-only</c> does: under read-only bind mounts, with a volume for <c>data</c>.</summary>
[Trait("Tier", "Release")]
public sealed class ReadOnlyRootTests
{
    private const string Warning = "nor the data folder is writable";

    private const string MountReadOnly = """
        unset TMPDIR SQLITE_TMPDIR
        if [ -d data ]; then mount --bind data data; fi
        for folder in / /tmp /var/tmp "$PWD"; do
          mount -o remount,bind,ro "$(findmnt --noheadings --first-only --output TARGET --target "$folder")"
          test ! -w "$folder"
        done
        exec "$@"
        """;

    private static readonly string[] ReadOnly = ["unshare", "--mount", "bash", "-ec", MountReadOnly, "bash"];
    private static readonly Person Ann = Person.Of("ann", "requester", "auditor");

    [Fact]
    public Task Mail_and_a_large_export_work_after_500_requests_on_SQLite() => SendMailAndExportAsync("sqlite");

    [Fact]
    public Task Mail_and_a_large_export_work_after_500_requests_on_PostgreSQL() => SendMailAndExportAsync("postgres");

    [Fact]
    public async Task Server_and_doctor_report_that_no_folder_is_writable()
    {
        await using var site = await NodesOnDatabase.PostgresAsync();
        site.Launcher = ReadOnly;

        var node = await site.StartNodeAsync();

        await Eventually.Async(() => node.Output.Contains(Warning, StringComparison.Ordinal));
        string[] database = ["--Database:Provider=postgres", $"--Database:ConnectionString={site.PostgresDatabase}"];
        var keyFile = $"--{ServerSettings.KeyFile.Key}={ServerSettings.KeyFile.Value}";
        RunCommand(site, ["doctor", .. database, keyFile]).ShouldContain(Warning);
    }

    [Fact]
    public async Task Maintenance_commands_work()
    {
        await using var site = NodesOnDatabase.Sqlite();
        var node = await StartAsync(site);
        await CreateHistoryAsync(node);

        RunCommand(site, "db", "backup", "data/backup.db");
        (await node.StopAsync()).ShouldBe(0);
        RunCommand(site, "db", "restore", "data/backup.db");
        RunCommand(site, "rebuild");

        RunCommand(site, "audit", "verify").ShouldContain(" 0 faults");
        RunCommand(site, "doctor").ShouldNotContain(Warning);
    }

    private static async Task SendMailAndExportAsync(string provider)
    {
        using var smtp = new SmtpSink();
        await using var site = await NodesOnDatabase.OnAsync(provider);
        var node = await StartAsync(
            site, ("Channels__Email__Host", "127.0.0.1"), ("Channels__Email__Port", smtp.Port.ToString(CultureInfo.InvariantCulture)),
            ("Channels__Email__Security", "none"), ("Channels__Email__FromEmail", "approvals@example.com"));
        await CreateHistoryAsync(node);

        string[] approvers = ["bob@example.com", "carol@example.com"];
        var request = new { title = "The last request", approvers = approvers.Select(name => $"user:{name}") };
        (await Ann.PostAsync(node.Client, "/api/approvals", request)).Status.ShouldBe(201);

        foreach (var approver in approvers)
            await Eventually.Async(() => smtp.Messages.Any(mail => IsRequestTo(approver, mail)), because: $"{approver} got no mail");
        node.Client.DefaultRequestHeaders.Authorization = new("Bearer", Ann.Token);
        await using var export = new ZipArchive(new MemoryStream(await node.Client.GetByteArrayAsync("/api/audit/export")));
        export.GetEntry("history.csv").ShouldNotBeNull().Length.ShouldBeGreaterThan(4 << 20, "a smaller file needs no temporary file");
        node.Output.ShouldNotContain(Warning);
        Directory.GetFiles(Path.Combine(site.Directory, "data")).ShouldAllBe(file => file.StartsWith(site.SqliteFile));

        static bool IsRequestTo(string approver, string mail) =>
            mail.Contains($"To: {approver}", StringComparison.Ordinal) && mail.Contains("The last request", StringComparison.Ordinal);
    }

    private static Task<HostProcess> StartAsync(NodesOnDatabase site, params (string, string)[] settings)
    {
        Directory.CreateDirectory(Path.Combine(site.Directory, "data"));
        site.Launcher = ReadOnly;
        return site.StartNodeAsync(settings);
    }

    /// <summary>Creates and cancels 500 requests. Each reason takes 9 kB in the export.</summary>
    private static Task CreateHistoryAsync(HostProcess node) => Parallel.ForAsync(
        0, 500, new ParallelOptions { MaxDegreeOfParallelism = 8 },
        async (number, token) =>
        {
            var request = new { title = $"Deploy {number}", approvers = (string[])["user:dave"] };
            var created = await Ann.PostAsync(node.Client, "/api/approvals", request, cancellationToken: token);
            created.Status.ShouldBe(201);
            var path = $"/api/approvals/{created.Text("id")}/cancel";
            (await Ann.PostAsync(node.Client, path, new { reason = new string('€', 3000) }, cancellationToken: token)).Status.ShouldBe(200);
        });

    /// <returns>The output of a command, which must succeed.</returns>
    private static string RunCommand(NodesOnDatabase site, params string[] command) =>
        Shell.Run(["env", "--chdir", site.Directory, .. ReadOnly, "dotnet", TestedPrograms.Server, .. command]);
}
