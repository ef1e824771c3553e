using System.Globalization;
using Approvals.Api.Redeeming;
using Approvals.Application.Audit;
using Approvals.Application.Health;
using Approvals.Application.Maintenance;
using Approvals.Cluster.Tests.Support;
using Approvals.Host.Health;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Approvals.Host.Tests.Health;

/// <summary>For each health check, a scenario that breaks the thing that the check names.</summary>
internal static class CheckScenarios
{
    private const string Ann = "ann@example.com";

    public static IReadOnlyDictionary<string, Func<CheckedSite, Task>> ByCode { get; } =
        new Dictionary<string, Func<CheckedSite, Task>>(StringComparer.Ordinal)
        {
            ["database-integrity"] = ZeroPageAsync,
            ["database-writable"] = MakeReadOnlyAsync,
            ["database-clock"] = SetClockBackAsync,
            ["session-settings"] = SwitchPoolerToTransactionModeAsync,
            ["restore"] = LoseCommitAsync,
            ["key-decryption"] = ReplaceKeyFileAsync,
            ["pending-rebuilds"] = InterruptRebuildAsync,
            ["request-state"] = DamageLogOfOutdatedRequestAsync,
            ["slack-socket"] = RefuseWebSocketAsync,
            ["stuck-deliveries"] = StopNotificationsAsync,
            ["blocking-runs"] = KillRunAsync,
            ["setup-link"] = LeaveSetupOpenAsync,
            ["locked-accounts"] = LockAccountAsync,
            ["time-limits"] = ExtendTimeLimitsAsync,
            ["admin-approvers"] = ListApproverWhoCannotSignInAsync,
            ["admin-settings"] = StartNodeWithOtherAdminSettingsAsync,
            ["policy-approvers"] = DeactivateOnlyApproverAsync,
            ["voting-keys"] = CreateVotingKeyAloneAsync,
            ["workload-owner"] = AcceptEveryRepositoryAsync,
            ["audit-root"] = SignWithWrongClockAsync,
        };

    private static async Task LoseCommitAsync(CheckedSite server)
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await server.StartAsync(("Database:Provider", "postgres"), ("Database:ConnectionString", database));
        (await server.Site.CallAsync(CheckedSite.Key, HttpMethod.Post, "/api/keys", new { name = "lost" })).Status.ShouldBe(201);
        await server.ShouldPassAsync();

        // No session ends, so only the regular check can notice this.
        await server.Site.SqlAsync("SET LOCAL session_replication_role = replica; DELETE FROM admin_log WHERE subject = 'service:lost'");

        await server.ShouldFailAsync("the database lost changes");
    }

    private static async Task SetClockBackAsync(CheckedSite server)
    {
        await server.StartAsync();
        await server.Site.AskAsync("user:" + Ann);
        await server.ShouldPassAsync();
        server.Site.Host.AdvanceClock(TimeSpan.FromMinutes(30));
        await server.Site.AskAsync("user:" + Ann);

        server.Site.Host.AdvanceClock(TimeSpan.Zero);
        await server.Site.AskAsync("user:" + Ann);

        await server.ShouldFailAsync("the database clock went back", "expired approvals can start again");
        server.Site.Host.Log.ShouldContain(line => line.Contains("expired approvals can start again", StringComparison.Ordinal));
        await server.TextAsync("/health/ready");
    }

    private static async Task AcceptEveryRepositoryAsync(CheckedSite server)
    {
        using var issuer = new LocalIssuer();
        await server.StartAsync(Entry("ref", "refs/heads/main"));
        await server.ShouldFailAsync("Auth:Workloads:0", "name no repository or owner");

        await server.StartAsync(Entry("repository_id", PlatformClaims.RepositoryId));
        await server.ShouldPassAsync();

        (string, string)[] Entry(string claim, string value) =>
            [.. issuer.Settings("deploy", claim, value).Select(setting => (setting.Key, setting.Value!))];
    }

    private static async Task SignWithWrongClockAsync(CheckedSite server)
    {
        await server.StartAsync();
        var services = server.Site.Host.Services;
        var keeper = services.GetServices<IHostedService>().OfType<AuditRootKeeper>().Single();
        await keeper.StopAsync(default);
        foreach (var days in (int[])[365, -3])
        {
            TimeProvider wrong = new WrongClock(TimeSpan.FromDays(days));
            using var misled = ActivatorUtilities.CreateInstance<AuditRootKeeper>(services, wrong);
            await misled.SignAsync(default);
            await server.ShouldWarnAsync("the newest root was signed at");

            await keeper.SignAsync(default);
            await server.ShouldPassAsync();
        }
    }

    private static async Task DeactivateOnlyApproverAsync(CheckedSite server)
    {
        await server.StartAsync();
        using var root = await server.Site.JoinAsync("root@example.com", ["operator"]);
        var automatic = new { environment = "staging", autoApprove = true };
        (await server.Site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/staging", automatic)).Status.ShouldBe(201);
        await server.ShouldPassAsync();
        (await server.Site.JoinAsync(Ann)).Dispose();
        var policy = new { approvers = (string[])["user:" + Ann] };
        await server.Site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/payroll", policy);
        await server.ShouldPassAsync();

        await LocalSite.SubmitAsync(root, "/people/deactivate", ("name", Ann));
        await server.ShouldFailAsync("too few people can approve", "payroll");
    }

    private static async Task CreateVotingKeyAloneAsync(CheckedSite server)
    {
        await server.StartAsync();
        var body = new { name = "puppet", roles = (string[])["approver"] };
        var key = await server.Site.CallAsync(LocalSite.Operator, HttpMethod.Post, "/api/keys", body);
        await server.StartAsync(("Approvals:Admin:Approvers", "user:" + Ann));
        await server.ShouldWarnAsync("puppet (", "created by user:op@example.com");

        await server.Site.CallAsync(LocalSite.Operator, HttpMethod.Delete, $"/api/keys/{key.Json.GetProperty("id")}");
        await server.ShouldPassAsync();
    }

    private static async Task ZeroPageAsync(CheckedSite server)
    {
        await server.StartAsync();
        await server.ShouldPassAsync();
        var page = (long)(await server.Site.SqlAsync("SELECT rootpage FROM sqlite_master WHERE name = 'user_preferences'"))!;
        var size = (long)(await server.Site.SqlAsync("PRAGMA page_size"))!;
        await server.StopAsync();
        using (var file = File.OpenHandle(Path.Combine(server.Folder, "approvals.db"), FileMode.Open, FileAccess.Write))
            await RandomAccess.WriteAsync(file, new byte[size], (page - 1) * size);

        server.Time = new MovableTime();
        await server.StartAsync();
        await server.TextAsync("/cluster");
        await server.TextAsync("/metrics");
        Status().ShouldBe(CheckStatus.Pending, "neither startup, a page view nor a scrape runs the check");
        await Eventually.Async(() =>
        {
            if (Status() == CheckStatus.Pending)
                server.Time.Advance(TimeSpan.FromSeconds(20));
            return Status() == CheckStatus.Failing;
        });
        await server.ShouldFailAsync("the database is damaged", "user_preferences");

        CheckStatus Status() => server.Monitor.Latest.Single(report => report.Code == "database-integrity").Status;
    }

    private static async Task MakeReadOnlyAsync(CheckedSite server)
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var link = TcpLink.ToDatabase(database);
        await server.StartAsync(("Database:Provider", "postgres"), ("Database:ConnectionString", link.Over(database)));
        await server.ShouldPassAsync();
        foreach (var check in ServerChecks.All.Where(check => server.Monitor.Latest.Any(report => report.Code == check.Code)))
            (await server.Monitor.RefreshAsync(check, default)).Status.ShouldNotBe(CheckStatus.Failing, check.Code);
        var name = new NpgsqlConnectionStringBuilder(database).Database;
        await server.Site.SqlAsync($"ALTER DATABASE \"{name}\" SET default_transaction_read_only = on");
        link.Cut();
        await server.ShouldFailAsync("default_transaction_read_only");

        link.Refuses = true;
        link.Cut();
        var result = await server.Monitor.RefreshAsync(ServerChecks.All.Single(check => check.Code == "locked-accounts"), default);
        result.Status.ShouldBe(CheckStatus.Failing, "a check that cannot run does not pass");
        result.Text.ShouldStartWith("the check could not run: ");
        link.Refuses = false;
        await server.StopAsync();
    }

    private static async Task SwitchPoolerToTransactionModeAsync(CheckedSite server)
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var bouncer = await PgBouncer.StartShippedAsync(database);
        await server.StartAsync(("Database:Provider", "postgres"), ("Database:ConnectionString", bouncer.Over(database)));
        await server.ShouldPassAsync();
        await bouncer.SetPoolModeAsync("transaction");
        await server.ShouldFailAsync("statement_timeout");
        await server.StopAsync();
    }

    private static async Task ReplaceKeyFileAsync(CheckedSite server)
    {
        var file = Path.Combine(server.Folder, "key");
        await File.WriteAllTextAsync(file, new string('a', 48));
        await server.StartAsync(("DataProtection:KeyFile", file), ("PublicUrl", "https://approvals.example.com"));
        await server.ShouldPassAsync();
        await server.Site.Host.Services.GetRequiredService<TokenKeys>().SignerAsync(default);
        var name = (string)(await server.Site.SqlAsync("SELECT friendly_name FROM data_protection_keys"))!;

        await File.WriteAllTextAsync(file, new string('b', 48));
        await server.StartAsync();
        (await server.Site.SqlAsync("SELECT count(*) FROM data_protection_keys")).ShouldBe(2L, "the server has created a new key");
        await server.ShouldFailAsync($"session key {name["key-".Length..]}", "receipt signing key", "token signing key");

        // The manual's remedy for a lost key file.
        await server.RunAsync("db", "discard-keys");
        await server.ShouldPassAsync();
    }

    private static async Task InterruptRebuildAsync(CheckedSite server)
    {
        await server.StartAsync();
        var services = server.Site.Host.Services;
        await services.GetServices<IHostedService>().OfType<RebuildJob>().Single().StopAsync(default);
        for (var count = 0; count < 3; count++)
            await server.Site.AskAsync("user:" + Ann);
        await server.Site.SqlAsync("UPDATE approval_search_version SET version = 0");
        foreach (var rebuild in services.GetServices<IRebuild>())
            await rebuild.AdvanceAsync(default);
        await server.ShouldWarnAsync("search index (0 of 3 requests done)");

        await server.StartAsync();
        await server.ShouldPassAsync();
    }

    private static async Task DamageLogOfOutdatedRequestAsync(CheckedSite server)
    {
        await server.StartAsync();
        await server.Site.AskAsync("user:" + Ann);
        await server.ShouldPassAsync();

        await server.Site.SqlAsync("UPDATE approval_requests SET version = 2, state = replace(state, '\"version\":1', '\"version\":2')");
        await server.StartAsync();
        var status = server.Site.Host.Services.GetRequiredService<IRebuildStatus>();
        await Eventually.Async(async () => await status.UnverifiedAsync(default) is not null);

        await server.ShouldFailAsync("the audit log does not verify", "The hash chain does not end at");
    }

    private static async Task KillRunAsync(CheckedSite server)
    {
        await server.StartAsync();
        var dead = await ApprovedAsync();
        await PostAsync($"/{dead}/start", new { reportsResult = true });
        var waiting = await ApprovedAsync();
        await server.ShouldPassAsync();
        await server.Site.SqlAsync("UPDATE start_groups SET state = json_set(state, '$.running[0].startedAt', '2020-01-01T00:00:00.000Z')");
        await PostAsync($"/{waiting}/revoke", new { reason = "It has waited too long" });

        // A restart makes the server count at once.
        await server.StartAsync();
        await server.ShouldWarnAsync($"blocked by 1 run(s): request {dead}");
        const string Series = "\napprovals_runs_blocking{} ";
        await Eventually.Async(async () => (await server.TextAsync("/metrics")).Contains(Series, StringComparison.Ordinal));
        (await server.TextAsync("/metrics")).ShouldContain(Series + "1\n");

        await PostAsync($"/{dead}/release", new { running = dead, reason = "It died" });
        await server.ShouldPassAsync();

        Task<string?> ApprovedAsync() => PostAsync("", new
        {
            title = "Deploy",
            approvers = new[] { "user:" + Ann },
            concurrency = "production",
            autoApprove = new { path = "", op = "exists" },
        });

        async Task<string?> PostAsync(string path, object body)
        {
            var answer = await server.Site.CallAsync(CheckedSite.Key, HttpMethod.Post, "/api/approvals" + path, body);
            answer.Status.ShouldBeOneOf([200, 201], answer.Text);
            return answer.Json.GetProperty("id").GetString();
        }
    }

    private static async Task RefuseWebSocketAsync(CheckedSite server)
    {
        await using var slack = await FakeSlackSockets.StartAsync();
        await using var route = new TcpLink(new Uri(slack.Url).Port) { Refuses = true };
        slack.SocketHost = $"127.0.0.1:{route.Port}";
        await server.StartAsync(
            ("Channels:Slack:BotToken", "xoxb-1"), ("Channels:Slack:AppToken", "xapp-1"), ("Channels:Slack:BaseUrl", slack.Url));
        await server.ShouldFailAsync($"WebSocket host {slack.SocketHost}");
        (await server.TextAsync("/cluster")).ShouldNotContain("ticket=");

        route.Refuses = false;
        await server.ShouldPassAsync();
        slack.ConnectionCount.ShouldBe(1, "only the server may open a connection that receives clicks");
        await server.StopAsync();
    }

    private static async Task StopNotificationsAsync(CheckedSite server)
    {
        await CloseSmtpPortAsync(server, "sqlite", PreparedDatabase.OnSqlite(server.Folder));
        await BreakDispatcherAsync(
            server, "CREATE TRIGGER broken BEFORE INSERT ON approval_notifications BEGIN SELECT RAISE(ABORT, 'broken'); END");
        await CloseSmtpPortAsync(server, "postgres", await PreparedDatabase.OnPostgresAsync());
        await BreakDispatcherAsync(server, "ALTER TABLE approval_notifications ADD CONSTRAINT broken CHECK (false) NOT VALID");
    }

    /// <param name="refuseDeliveries">A statement after which no delivery can be stored.</param>
    private static async Task BreakDispatcherAsync(CheckedSite server, string refuseDeliveries)
    {
        await server.Site.SqlAsync("DELETE FROM approval_notifications");
        await server.Site.SqlAsync(refuseDeliveries);
        await server.Site.AskAsync($"user:{Ann}");
        await server.ShouldPassAsync();

        await server.Site.AgeAsync("approval_intents", "created_at", TimeSpan.FromMinutes(6));
        // A running node remembers where the outbox starts, so it would not see the aged row for a minute.
        await server.StartAsync();

        await server.ShouldFailAsync("the notifications for 1 event(s) have not been prepared");
    }

    private static async Task CloseSmtpPortAsync(CheckedSite server, string provider, string database)
    {
        var port = Ports.Free().ToString(CultureInfo.InvariantCulture);
        await server.StartAsync(
            ("Database:Provider", provider), ("Database:ConnectionString", database),
            ("Channels:Email:Host", "127.0.0.1"), ("Channels:Email:Port", port), ("Channels:Email:Security", "none"),
            ("Channels:Email:FromEmail", "approvals@example.com"), ("Channels:Default", "email"));
        await server.ShouldPassAsync();
        (await server.TextAsync("/deliveries")).ShouldContain("No failed deliveries");
        await server.Site.AskAsync([.. Enumerable.Range(1, 20).Select(number => $"user:approver{number}@example.com")]);
        await server.ShouldFailAsync("20 email deliveries are waiting", $"127.0.0.1:{port}");

        var page = await server.TextAsync("/deliveries");
        page.ShouldContain("20 email deliveries are waiting after an error");
        page.ShouldNotContain("No failed deliveries");
    }

    private static async Task LeaveSetupOpenAsync(CheckedSite server)
    {
        await server.StartAsync();
        await server.ShouldWarnAsync("nobody has signed in yet");
        using var browser = server.Site.Host.Visitor();
        var link = await server.Site.Invitations.IssueSetupLinkAsync(default);
        (await LocalSite.SubmitAsync(browser, link!.Path, ("name", Ann), ("password", LocalSite.Password))).Status.ShouldBe(303);
        await server.ShouldPassAsync();
    }

    private static async Task LockAccountAsync(CheckedSite server)
    {
        await server.StartAsync();
        (await server.Site.JoinAsync(Ann)).Dispose();
        await server.Site.SqlAsync("UPDATE local_accounts SET failures = 99");
        await server.ShouldPassAsync();
        using var browser = server.Site.Host.Visitor();
        await LocalSite.SignInAsync(browser, Ann, LocalSite.OtherPassword);
        await server.ShouldWarnAsync($"failed sign-ins: {Ann}");
    }

    private static async Task ListApproverWhoCannotSignInAsync(CheckedSite server)
    {
        await server.StartAsync();
        (await server.Site.JoinAsync(Ann)).Dispose();
        await server.StartAsync(("Approvals:Admin:Approvers", "user:bob@example.com"));
        await server.ShouldWarnAsync("too few admin approvers", "invitation links cannot be emailed");

        await server.StartAsync(
            ("Approvals:Admin:Approvers", "user:" + Ann), ("Channels:Email:Host", "127.0.0.1"),
            ("Channels:Email:Port", Ports.Free().ToString(CultureInfo.InvariantCulture)), ("PublicUrl", LocalSite.PublicUrl));
        await server.ShouldPassAsync();
    }

    private static async Task StartNodeWithOtherAdminSettingsAsync(CheckedSite server)
    {
        (string, string)[] database =
            [("Database:Provider", "postgres"), ("Database:ConnectionString", await PreparedDatabase.OnPostgresAsync())];
        await server.StartAsync(database);
        await server.ShouldPassAsync();
        await using var other = BrowserTestHost.StartIn("Production", [.. database, ("Approvals:Admin:Approvers", "user:" + Ann)]);
        await server.ShouldFailAsync("the nodes disagree about Approvals:Admin", "off on ");
    }

    private static async Task ExtendTimeLimitsAsync(CheckedSite server)
    {
        await server.StartAsync(("Testing:TimeLimitFactor", "50"), ("Auth:Local:Enabled", "false"));
        server.Site.Host.Log.ShouldContain(line => line.StartsWith("Testing:TimeLimitFactor is 50", StringComparison.Ordinal));
        await server.ShouldWarnAsync("Testing:TimeLimitFactor is 50");

        await server.StartAsync(("Testing:TimeLimitFactor", "1"));
        await server.ShouldPassAsync();
        foreach (var check in ServerChecks.All.Where(check => server.Monitor.Latest.Any(report => report.Code == check.Code)))
            await server.Monitor.RefreshAsync(check, default);
        (await server.TextAsync("/cluster")).ShouldContain("Healthy: 1 node is up");
    }

    private sealed class WrongClock(TimeSpan offset) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + offset;
    }
}
