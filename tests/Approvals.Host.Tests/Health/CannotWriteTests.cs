using System.Net;
using Approvals.Application.Health;
using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Cluster.Tests.Support;
using Approvals.Host.Health;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Errors;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Health;

/// <summary>A full or read-only database is reported as such, and not as one that does not respond.</summary>
[Trait("Tier", "Release")]
public sealed class CannotWriteTests
{
    private const string Detail = "The database cannot write, because its disk is full or it is read-only.";

    /// <summary>Larger than the free space in existing pages, also after compression.</summary>
    private static string LargeText => Convert.ToHexString(System.Security.Cryptography.RandomNumberGenerator.GetBytes(30_000));

    [Fact]
    public async Task Full_disk_under_SQLite()
    {
        using var disk = new SmallDisk(megabytes: 16);
        await using var site = new LocalSite(BrowserTestHost.Start(("Database:ConnectionString", PreparedDatabase.OnSqlite(disk.Path))));

        await ShouldRefuseAndRecoverAsync(site, Now(disk.Fill), Now(disk.Free), "is full");
    }

    /// <summary>The WAL is on another disk, because PostgreSQL stops when it cannot write the WAL.</summary>
    [Fact]
    public async Task Full_disk_under_PostgreSQL()
    {
        using var disk = new SmallDisk(megabytes: 32);
        await using var server = await PostgresServer.StartNewAsync();
        await Tool.RunAsync("chown", Tool.PostgresUser, disk.Path);
        await PostgresServer.ExecuteAsync(server.ConnectionString("postgres"), $"CREATE TABLESPACE small LOCATION '{disk.Path}'");
        await PostgresServer.ExecuteAsync(server.ConnectionString("postgres"), "CREATE DATABASE approvals TABLESPACE small");
        await using var site = new LocalSite(BrowserTestHost.StartOn(server.ConnectionString("approvals")));

        await ShouldRefuseAndRecoverAsync(site, Now(disk.Fill), Now(disk.Free), "is full");
    }

    [Fact]
    public async Task Read_only_PostgreSQL()
    {
        await using var server = await PostgresServer.StartNewAsync();
        await using var site = new LocalSite(BrowserTestHost.StartOn(await server.CreateDatabaseAsync()));

        await ShouldRefuseAndRecoverAsync(
            site,
            () => server.ConfigureAsync("SET default_transaction_read_only = on"),
            () => server.ConfigureAsync("RESET default_transaction_read_only"),
            "read-only");
    }

    [Fact]
    public async Task Read_only_SQLite_file()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-read-only-").FullName;
        ProcessReaper.Remove(folder);
        var database = PreparedDatabase.OnSqlite(folder);
        // SQLite opens a file as read-only if the header's write version is unknown. Permissions would not stop root.
        using (var file = File.OpenHandle(Path.Combine(folder, "approvals.db"), FileMode.Open, FileAccess.Write))
            await RandomAccess.WriteAsync(file, new byte[] { 3 }, fileOffset: 18);
        await using var storage = new ServiceCollection()
            .AddStorage(new DatabaseOptions { Provider = DatabaseOptions.Sqlite, ConnectionString = database }).BuildServiceProvider();

        var failure = await FailToCreateAsync(storage);

        Problems.Of(failure).Detail.ShouldStartWith(Detail);
        var obstacle = await storage.GetRequiredService<IDatabaseIntegrity>().FindWriteObstacleAsync(default);
        obstacle.ShouldNotBeNull().ShouldContain("readonly");
    }

    [Fact]
    public async Task Unreachable_PostgreSQL_is_still_reported_as_not_responding()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var link = TcpLink.ToDatabase(database);
        link.Refuses = true;
        await using var storage = new ServiceCollection()
            .AddStorage(new DatabaseOptions { Provider = DatabaseOptions.Postgres, ConnectionString = link.Over(database) })
            .BuildServiceProvider();

        var failure = await FailToCreateAsync(storage);

        Problems.Of(failure).Detail.ShouldStartWith("The database is not responding");
    }

    private static async Task ShouldRefuseAndRecoverAsync(LocalSite site, Func<Task> obstruct, Func<Task> repair, string cause)
    {
        using var ann = await site.Host.SignedInAsync("ann@example.com");
        var page = (await site.AskAsync("user:ann@example.com"))["/api".Length..];
        var form = FormFields.Of((await ann.GetAsync(page + "/approve")).Text, page + "/approve").ToArray();
        (await CheckAsync(site)).Status.ShouldBe(CheckStatus.Ok);

        await obstruct();
        await Eventually.Async(async () => (await CreateAsync(site)).Status != 201);

        // Enough calls to open PostgreSQL's circuit breaker, which must keep the cause.
        for (var call = 0; call < 30; call++)
        {
            var refused = await CreateAsync(site);
            (refused.Status, refused.Json.GetProperty("code").GetString()).ShouldBe((503, "unavailable"));
            refused.Json.GetProperty("detail").GetString().ShouldStartWith(Detail);
        }

        var vote = await ann.PostFormAsync(page + "/approve", form, ("Sec-Fetch-Site", "same-origin"));
        vote.Status.ShouldBe(503);
        WebUtility.HtmlDecode(vote.Text).ShouldContain(Detail);
        var check = await CheckAsync(site);
        check.Status.ShouldBe(CheckStatus.Failing);
        check.Text.ShouldStartWith("the database cannot write: ");
        check.Text.ShouldContain(cause);

        await repair();
        await Eventually.Async(async () => (await CreateAsync(site)).Status == 201);
        await Eventually.Async(async () => (await CheckAsync(site)).Status == CheckStatus.Ok);
    }

    private static Task<BrowserResponse> CreateAsync(LocalSite site) => site.CallAsync(
        LocalSite.Operator, HttpMethod.Post, "/api/approvals",
        new { title = "Deploy", approvers = (string[])["user:bob@example.com"], context = new { text = LargeText } });

    private static Task<JournalUnavailableException> FailToCreateAsync(ServiceProvider storage)
    {
        var create = CommandSteps.Create(Guid.CreateVersion7(), TimeProvider.System.GetUtcNow());
        return Should.ThrowAsync<JournalUnavailableException>(storage.GetRequiredService<IJournal>().AppendAsync(create, default));
    }

    private static Task<CheckResult> CheckAsync(LocalSite site) => site.Host.Services.GetRequiredService<HealthMonitor>()
        .RefreshAsync(ServerChecks.All.Single(check => check.Code == "database-writable"), default);

    private static Func<Task> Now(Action action) => () =>
    {
        action();
        return Task.CompletedTask;
    };
}
