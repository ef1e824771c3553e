using System.Net;
using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Api;
using Approvals.Host.Tests.TwoPerson;
using Approvals.Testing;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Restores;

/// <summary>After a restore without the previous database, nothing from before it starts anything by itself.</summary>
[Trait("Tier", "CI")]
public sealed class IncompleteRestoreTests : IDisposable
{
    private static readonly string Root = LocalSite.Operator;
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);
    private static readonly object Grant = new { allowance = new { uses = 5, forMs = 3_600_000 } };

    private readonly string keyFile = Path.GetTempFileName();

    public void Dispose() => File.Delete(keyFile);

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Approvals_and_allowances_expire_and_pending_requests_have_a_notice(string provider)
    {
        await File.WriteAllTextAsync(keyFile, new string('k', 64));
        await using var server = new RestoredSite(provider, ("DataProtection:KeyFile", keyFile), ("PublicUrl", LocalSite.PublicUrl));
        await server.StartAsync();
        var policy = new
        {
            requesters = (string[])["user:op@example.com"],
            approvers = (string[])["user:ann"],
            audiences = (string[])["vault"],
            allowance = new { sameAs = (string[])["/tool"], uses = 5, forMs = 3_600_000 },
        };
        await SendAsync(server, Root, HttpMethod.Put, "/api/policies/tools", policy);
        var granting = await AskAsync(server, tool: 1);
        await SendAsync(server, Ann, HttpMethod.Post, granting + "/approve", Grant);
        var pending = await AskAsync(server, tool: 2);
        await server.BackUpAsync();

        await server.RestoreAsync(carriesOver: false);

        var expired = await SendAsync(server, Root, HttpMethod.Get, granting);
        $"{expired.GetProperty("status")} {expired.GetProperty("effectiveStatus")}".ShouldBe("approved expired");
        foreach (var use in (string[])["/collect", "/redeem"])
        {
            var body = use == "/redeem" ? new { audience = "vault" } : null;
            var refused = await server.Site.CallAsync(Root, HttpMethod.Post, granting + use, body);
            refused.Status.ShouldBe(410, refused.Text);
            refused.Text.ShouldContain("when the database was restored");
        }

        (await SendAsync(server, Root, HttpMethod.Get, "/api/allowances?all=true")).GetProperty("items").GetArrayLength().ShouldBe(0);
        (await StatusAsync(server, await AskAsync(server, tool: 1))).ShouldBe("pending");
        (await PageAsync(server, granting)).ShouldContain("The allowance ended because the database was restored.");
        (await PageAsync(server, granting)).ShouldContain("The action may have run");
        (await PageAsync(server, pending)).ShouldContain("Recent changes were lost when the database was restored");

        var later = await AskAsync(server, tool: 2);
        (await PageAsync(server, later)).ShouldNotContain("database was restored");
        await SendAsync(server, Ann, HttpMethod.Post, later + "/approve", Grant);
        (await StatusAsync(server, later)).ShouldBe("approved");
        (await StatusAsync(server, await AskAsync(server, tool: 2))).ShouldBe("approved");
        (await StatusAsync(server, pending)).ShouldBe("pending", "its rejection may have been lost");
        await SendAsync(server, Ann, HttpMethod.Post, pending + "/approve");
        (await StatusAsync(server, pending)).ShouldBe("approved");
        await ExportCheck.RunAsync(server.Site.Host.Url);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Sessions_and_links_expire(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        (await server.Site.JoinAsync("eve@example.com", ["approver"])).Dispose();
        var link = await server.Site.InviteAsync("new@example.com", ["approver"]);
        $"{await server.Site.SqlAsync("SELECT count(*) FROM sessions")}".ShouldBe("1");
        await server.BackUpAsync();

        await server.RestoreAsync(carriesOver: false);

        $"{await server.Site.SqlAsync("SELECT count(*) FROM sessions")}".ShouldBe("0");
        using var browser = server.Site.Host.Visitor();
        (await browser.GetAsync(link)).Status.ShouldBe(404);
        (await LocalSite.SignInAsync(browser, "eve@example.com", LocalSite.Password)).Status.ShouldBe(303);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Lost_freeze_is_reported(string provider)
    {
        using var lines = new CollectingLog(LogLevel.Information);
        await using var server = new RestoredSite(provider) { Log = lines };
        await server.StartAsync();
        await server.BackUpAsync();
        var freeze = await SendAsync(server, Root, HttpMethod.Post, "/api/freezes", new { reason = "Incident" });
        var entry = $"freeze.started freeze:{freeze.GetProperty("id")}";

        var output = await server.RestoreAsync(carriesOver: false);

        output.ShouldContain("Any change since the backup may be undone, such as a freeze");
        output.ShouldContain("check every 'Administration log entry'");
        string.Join('\n', lines.Lines.Select(line => line.Text)).ShouldMatch($@"Administration log entry \d+: {entry}");
        // With --none, there is no previous database to compare.
        if (provider == "sqlite")
            output.ShouldMatch($"{entry} .*Incident");
    }

    [Fact]
    public async Task Approved_administration_request_cannot_be_applied()
    {
        await using var server = new RestoredSite("sqlite", ("Approvals:Admin:Approvers", "user:sam@example.com"));
        await server.StartAsync();
        var request = AdminSite.RequestOf(await server.Site.CallAsync(Root, HttpMethod.Post, "/api/keys", new { name = "bot" }));
        await SendAsync(server, AdminSite.Sam, HttpMethod.Post, request + "/approve");
        await server.BackUpAsync();

        await server.RestoreAsync(carriesOver: false);

        (await server.Site.CallAsync(Root, HttpMethod.Post, request + "/apply")).Status.ShouldBe(410);
    }

    [Fact]
    public async Task Webhook_that_was_waiting_does_not_say_approved()
    {
        await using var receiver = await WebhookSink.StartAsync();
        await using var server = new RestoredSite(
            "sqlite", ("Channels:Webhook:Url", receiver.Url), ("Channels:Webhook:SigningSecret", new string('A', 32)),
            ("Channels:Webhook:AllowPrivateNetworks", "true"), ("Channels:Retry:Schedule", "1s,1s,2s,2s,4s,4s,8s,8s,16s,32s,1m"));
        await server.StartAsync();
        var body = new { title = "Deploy", approvers = (string[])["user:ann"], callback = "default" };
        var id = (await SendAsync(server, Root, HttpMethod.Post, "/api/approvals", body)).GetProperty("id").GetString()!;
        await SendAsync(server, Ann, HttpMethod.Post, $"/api/approvals/{id}/approve");
        await receiver.WaitForAsync(id, "approvals.decided");
        await server.BackUpAsync();

        await server.RestoreAsync(carriesOver: false, beforeStart: receiver.Recover);

        await receiver.WaitForAsync(id, "approvals.decided");
        receiver.Bodies.Where(text => text.Contains("approvals.decided", StringComparison.Ordinal))
            .ShouldAllBe(text => JsonElement.Parse(text, default).GetProperty("data").GetProperty("status").GetString() == "cancelled");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Server_log_has_every_restriction_and_no_free_text(string provider)
    {
        const string Secret = "Only for the audit log";
        using var lines = new CollectingLog(LogLevel.Information);
        await using var server = new RestoredSite(provider) { Log = lines };
        await server.StartAsync();
        var site = server.Site;
        var rejected = await site.AskAsync("user:ann");
        var revoked = await site.AskAsync("user:ann");
        await SendAsync(server, Ann, HttpMethod.Post, rejected + "/reject", new { reason = Secret });
        await SendAsync(server, Ann, HttpMethod.Post, revoked + "/approve");
        await SendAsync(server, Ann, HttpMethod.Post, revoked + "/revoke", new { reason = Secret });
        await SendAsync(server, Root, HttpMethod.Post, rejected + "/erase", new { reason = Secret });
        var key = (await SendAsync(server, Root, HttpMethod.Post, "/api/keys", new { name = "bot" })).GetProperty("id").GetString();
        (await site.CallAsync(Root, HttpMethod.Delete, "/api/keys/" + key)).Status.ShouldBeInRange(200, 204);
        var invitation = new { name = "eve@example.com", displayName = Secret, roles = (string[])["approver"] };
        await SendAsync(server, Root, HttpMethod.Post, "/api/invitations", invitation);
        await SendAsync(server, Root, HttpMethod.Post, "/api/people/eve@example.com/erase", new { reason = Secret });

        var log = string.Join('\n', lines.Lines.Select(line => line.Text));
        log.ShouldContain($"Restriction on request {rejected[^36..]}: rejected by ");
        log.ShouldContain($"Restriction on request {rejected[^36..]}: erased by ");
        log.ShouldContain($"Restriction on request {revoked[^36..]}: revoked by user:ann");
        log.ShouldMatch($"key.revoked service:bot by user:op@example.com, before .*{key}");
        log.ShouldContain("person.erased user:eve@example.com by user:op@example.com");
        log.ShouldNotContain(Secret);
        var entries = (await SendAsync(server, Root, HttpMethod.Get, "/api/audit/admin?limit=200")).GetProperty("items");
        foreach (var entry in entries.EnumerateArray())
            log.ShouldContain($"Administration log entry {entry.GetProperty("position")}: {entry.GetProperty("type")} ");
    }

    private static async Task<JsonElement> SendAsync(RestoredSite server, string token, HttpMethod method, string path, object? body = null)
    {
        var response = await server.Site.CallAsync(token, method, path, body);
        response.Status.ShouldBeInRange(200, 201, $"{path}: {response.Text}");
        return response.Json;
    }

    private static async Task<string> AskAsync(RestoredSite server, int tool)
    {
        var body = new { title = "Run", policy = "tools", context = new { tool } };
        return "/api/approvals/" + (await SendAsync(server, Root, HttpMethod.Post, "/api/approvals", body)).GetProperty("id").GetString();
    }

    private static async Task<string?> StatusAsync(RestoredSite server, string path) =>
        (await SendAsync(server, Root, HttpMethod.Get, path)).GetProperty("effectiveStatus").GetString();

    private static async Task<string> PageAsync(RestoredSite server, string path) =>
        WebUtility.HtmlDecode((await server.Site.CallAsync(Ann, HttpMethod.Get, path["/api".Length..])).Text);
}
