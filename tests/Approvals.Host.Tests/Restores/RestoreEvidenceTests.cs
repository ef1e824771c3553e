using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Testing;

namespace Approvals.Host.Tests.Restores;

/// <summary>A restore is complete only if the previous database continues the backup.</summary>
[Trait("Tier", "CI")]
public sealed class RestoreEvidenceTests
{
    private const string Incomplete = "The restore is incomplete.";

    private static readonly string Root = LocalSite.Operator;
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);
    private static readonly object Reason = new { reason = "Not today" };

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Second_attempt_with_a_later_backup_is_incomplete(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        var key = await CreateKeyAsync(server);
        var monday = await server.BackUpAsync();
        // Only SQLite keeps the database that the first restore replaces, and reads it again.
        if (server.IsSqlite)
            key = await CreateKeyAsync(server);
        var used = await ApproveAsync(server);
        var revoked = await ApproveAsync(server);
        var body = new { title = "Deploy", approvers = (string[])["user:ann"], timeoutAction = "approve" };
        var asked = await server.Site.CallAsync(Root, HttpMethod.Post, "/api/approvals", body);
        var rejected = $"/api/approvals/{asked.Json.GetProperty("id")}";
        var tuesday = await server.BackUpAsync();
        (await StartAsync(server, used)).ShouldBe(200);
        (await server.Site.CallAsync(Root, HttpMethod.Post, revoked + "/revoke", Reason)).Status.ShouldBe(200);
        (await server.Site.CallAsync(Ann, HttpMethod.Post, rejected + "/reject", Reason)).Status.ShouldBe(200);
        await server.Site.CallAsync(Root, HttpMethod.Delete, $"/api/keys/{key.GetProperty("id")}");
        await server.StopAsync();

        (await server.RestoreOnceAsync(monday)).ShouldNotContain(Incomplete);
        (await server.RestoreOnceAsync(tuesday)).ShouldMatch($"(?s)lacks changes that the backup has.*{Incomplete}");

        await server.StartAsync();
        (await StartAsync(server, used)).ShouldBe(410);
        (await StartAsync(server, revoked)).ShouldBe(410);
        (await server.Site.CallAsync(key.GetProperty("key").GetString()!, HttpMethod.Get, "/api/me")).Status.ShouldBe(401);
        (await server.Site.CallAsync(Ann, HttpMethod.Get, rejected["/api".Length..])).Text
            .ShouldContain(server.IsSqlite ? "Not today" : "a restore of the database");
    }

    /// <summary>The backup looks like a rewound database that waits for its carry-over.</summary>
    [Fact]
    public async Task Backup_with_an_unreviewed_restore_is_not_continued_by_a_database_from_before_that_restore()
    {
        await using var server = new RestoredSite("postgres");
        await server.StartAsync();
        var stale = await server.BackUpAsync();
        var first = await server.BackUpAsync();
        await server.StopAsync();
        await server.ReplaceDatabaseAsync(stale);
        (await server.RestoreOnceAsync(first)).ShouldContain("you can correct --from");
        await server.StartAsync();
        var used = await ApproveAsync(server);
        var second = await server.BackUpAsync();
        (await StartAsync(server, used)).ShouldBe(200);
        await server.StopAsync();

        await server.ReplaceDatabaseAsync(stale);
        (await server.RestoreOnceAsync(second)).ShouldContain(Incomplete);

        (await server.TryRunAsync("doctor")).Output.ShouldContain("no restore is waiting");
        await server.StartAsync();
        (await StartAsync(server, used)).ShouldBe(410);
    }

    [Fact]
    public async Task Server_that_starts_on_a_backup_records_an_incomplete_restore()
    {
        await using var server = new RestoredSite("sqlite");
        await server.StartAsync();
        var used = await ApproveAsync(server);
        var backup = await server.BackUpAsync();
        (await StartAsync(server, used)).ShouldBe(200);
        await server.StopAsync();

        await server.ReplaceDatabaseAsync(backup);
        await server.StartAsync();

        (await StartAsync(server, used)).ShouldBe(410);
        await server.StopAsync();
        (await server.TryRunAsync("doctor")).Output.ShouldMatch("(?s)the database lost changes.*carry-over --none");
        await server.RunAsync("db", "carry-over", "--none");
        (await server.TryRunAsync("doctor")).Output.ShouldContain("no restore is waiting");
        (await server.RunAsync("audit", "verify")).ShouldContain(" 0 faults");
    }

    [Fact]
    public async Task Only_the_database_itself_continues_the_backup_of_an_idle_server()
    {
        await using var server = new RestoredSite("sqlite");
        await server.StartAsync();
        await ApproveAsync(server);
        await server.StopAsync();
        var earlier = await server.CopyAsync(server.Database);
        await server.StartAsync();
        var backup = await server.BackUpAsync();
        await server.StopAsync();

        (await server.RestoreOnceAsync(backup)).ShouldNotContain(Incomplete);
        await server.ReplaceDatabaseAsync(earlier);
        (await server.RestoreOnceAsync(backup)).ShouldContain("was not in use after the backup");
        (await server.RestoreOnceAsync(backup)).ShouldContain("comes from an incomplete restore");
        await server.ReplaceDatabaseAsync(backup);
        (await server.RestoreOnceAsync(backup)).ShouldContain("is itself a backup");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Newest_version_of_each_policy_applies(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        await PutPolicyAsync(server, "deploy", approvesAutomatically: true);
        await PutPolicyAsync(server, "deleted", approvesAutomatically: true);
        (await AskUnderPolicyAsync(server, "deploy")).ShouldBe("approved");
        await server.BackUpAsync();
        await PutPolicyAsync(server, "deploy", approvesAutomatically: false);
        await PutPolicyAsync(server, "added", approvesAutomatically: false);
        await server.Site.CallAsync(Root, HttpMethod.Delete, "/api/policies/deleted");

        (await server.RestoreAsync()).ShouldContain("policies: 3");

        (await AskUnderPolicyAsync(server, "deploy")).ShouldBe("pending");
        (await AskUnderPolicyAsync(server, "added")).ShouldBe("pending");
        (await server.Site.CallAsync(Root, HttpMethod.Get, "/api/policies/deleted")).Status.ShouldBe(404);
        await ExportCheck.RunAsync(server.Site.Host.Url);
    }

    [Fact]
    public async Task Newest_policy_applies_even_if_the_histories_differ()
    {
        await using var server = new RestoredSite("sqlite");
        await server.StartAsync();
        var monday = await server.BackUpAsync();
        await PutPolicyAsync(server, "deploy", approvesAutomatically: true);
        var tuesday = await server.BackUpAsync();
        await server.StopAsync();
        await server.ReplaceDatabaseAsync(monday);
        await server.StartAsync();
        await PutPolicyAsync(server, "deploy", approvesAutomatically: false);
        await server.StopAsync();

        await server.RestoreOnceAsync(tuesday);

        (await server.RunAsync("audit", "verify")).ShouldContain(" 0 faults");
        await server.StartAsync();
        (await AskUnderPolicyAsync(server, "deploy")).ShouldBe("pending");
    }

    private static async Task<JsonElement> CreateKeyAsync(RestoredSite server) =>
        (await server.Site.CallAsync(Root, HttpMethod.Post, "/api/keys", new { name = "bot" })).Json;

    private static async Task PutPolicyAsync(RestoredSite server, string name, bool approvesAutomatically)
    {
        var policy = new
        {
            requesters = (string[])["user:op@example.com"],
            approvers = (string[])["user:ann"],
            autoApprove = approvesAutomatically ? new { path = "/size", op = "lt", value = 10 } : null,
        };
        var response = await server.Site.CallAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy);
        response.Status.ShouldBeInRange(200, 201, response.Text);
    }

    private static async Task<string?> AskUnderPolicyAsync(RestoredSite server, string policy)
    {
        var body = new { title = "Deploy", policy, context = new { size = 1 } };
        return (await server.Site.CallAsync(Root, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("status").ToString();
    }

    private static async Task<string> ApproveAsync(RestoredSite server)
    {
        var body = new { title = "Deploy", approvers = (string[])["user:ann"] };
        var path = $"/api/approvals/{(await server.Site.CallAsync(Root, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id")}";
        (await server.Site.CallAsync(Ann, HttpMethod.Post, path + "/approve")).Status.ShouldBe(200);
        return path;
    }

    private static async Task<int> StartAsync(RestoredSite server, string path) =>
        (await server.Site.CallAsync(Root, HttpMethod.Post, path + "/start")).Status;
}
