using System.Buffers.Text;
using System.Text.Json;
using Approvals.Application.Audit;
using Approvals.Application.PersonalData;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>An auditor reads the administration log, people and keys, and reconciles a period.</summary>
[Trait("Tier", "CI")]
public sealed class AuditorTests(EvidenceSite site) : IClassFixture<EvidenceSite>
{
    private static readonly string Olivia = TokenOf("olivia", "operator", "requester");
    private static readonly string Ann = TokenOf("ann", "approver");

    [Fact]
    public async Task Evidence_describes_the_end_of_its_period()
    {
        using var sam = await site.JoinAsync(Olivia, "sam", ["approver", "operator"], "finance");
        var request = new { title = "Pay", approvers = (string[])["user:ann@example.com"] };
        var revoked = await site.AskAsync(Olivia, request);
        await site.PostAsync(Ann, $"/api/approvals/{revoked}/approve");
        var decidedLater = await site.AskAsync(Olivia, request);
        var open = await site.AskAsync(Olivia, request);
        var key = (await site.PostAsync(Olivia, "/api/keys", new { name = "old", roles = (string[])["requester"] })).Json.GetProperty("id");
        var end = await EndPeriodAsync();

        await site.PostAsync(Olivia, $"/api/approvals/{revoked}/revoke", new { reason = "Wrong account" });
        await site.PostAsync(Ann, $"/api/approvals/{decidedLater}/approve");
        await site.AskAsync(Olivia, request);
        await site.SendAsync(Olivia, HttpMethod.Delete, $"/api/keys/{key}");
        await site.CreateKeyAsync(Olivia, "new", "requester");
        (await site.JoinAsync(Olivia, "newcomer", ["approver"])).Dispose();
        (await LocalSite.SubmitAsync(sam, "/groups/remove", ("group", "finance"), ("name", "sam@example.com"))).Status.ShouldBe(303);

        (await site.RowsAsync("pending.csv", "to=" + end)).Select(row => (row["id"], row["decidedAt"].Length > 0))
            .ShouldBe([(open, false), (decidedLater, true)]);
        (await site.RowsAsync("revocations.csv", "to=" + end)).ShouldBeEmpty();
        (await site.RowsAsync("revocations.csv", "from=" + end)).Select(row => (row["id"], row["revokedReason"]))
            .ShouldBe([(revoked, "Wrong account")]);
        var then = await AccessAsync("to=" + end);
        then["user:sam@example.com"].ShouldBe("local|approver\noperator|group:finance|period-end|period-end");
        then["service:old"].ShouldBe("key|requester||period-end|period-end");
        then.Keys.ShouldNotContain("service:new");
        then.Keys.ShouldNotContain("user:newcomer@example.com");
        var now = await AccessAsync("");
        now["user:sam@example.com"].ShouldBe("local|approver\noperator||period-end|period-end");
        now["user:ann@example.com"].ShouldEndWith("|approver||sign-in|sign-in");
        now.Keys.ShouldContain("service:new");
        now.Keys.ShouldNotContain("service:old");
    }

    [Fact]
    public async Task Directory_groups_are_rewound_to_the_end_of_the_period()
    {
        using var http = new HttpClient { BaseAddress = site.Site.Host.Url };
        var scim = new ScimClient(http);
        var moved = await scim.CreateUserAsync("moved@example.com");
        var gone = await scim.CreateUserAsync("gone@example.com");
        var support = await scim.CreateGroupAsync("support");
        await scim.AddAsync(support, moved, gone);
        var end = await EndPeriodAsync();

        await scim.RemoveAsync(support, moved);
        await scim.AddAsync(await scim.CreateGroupAsync("billing"), moved, await scim.CreateUserAsync("hired@example.com"));
        (await scim.DeleteAsync("/Users/" + gone)).Expect(204);

        var then = await AccessAsync("to=" + end);
        then["user:moved@example.com"].ShouldBe("scim||group:support|sign-in|period-end");
        then["user:gone@example.com"].ShouldBe("scim||group:support|sign-in|incomplete");
        then.Keys.ShouldNotContain("user:hired@example.com");
        (await AccessAsync("to=2020-01-01")).Values.ShouldAllBe(row => !row.Contains("period-end"));
    }

    [Fact]
    public async Task Invitation_manager_and_sign_in_say_which_moment_they_describe()
    {
        using var boss = await site.JoinAsync(Olivia, "boss", ["operator"]);
        (await site.JoinAsync(Olivia, "stays", ["requester"])).Dispose();
        (await site.JoinAsync(Olivia, "leaves", ["requester"])).Dispose();
        var invitation = await site.PostAsync(Olivia, "/api/invitations", new { name = "slow@example.com" });
        await site.PostAsync(Olivia, "/api/invitations", new { name = "never@example.com" });
        await site.CreateKeyAsync(Olivia, "nightly", "requester");
        await SetManagerAsync("boss@example.com");
        var end = await EndPeriodAsync();

        using var slow = site.Site.Host.Visitor();
        var link = new Uri(invitation.Json.GetProperty("url").GetString()!).AbsolutePath;
        (await LocalSite.SubmitAsync(slow, link, ("password", LocalSite.Password))).Status.ShouldBe(303);
        await SetManagerAsync("slow@example.com");
        (await LocalSite.SubmitAsync(boss, "/people/deactivate", ("name", "leaves@example.com"))).Status.ShouldBeLessThan(400);

        var then = await DetailsAsync("to=" + end);
        then["user:stays@example.com"].ShouldBe("accepted|user:boss@example.com|TIME|period-end|period-end|period-end");
        then["user:slow@example.com"].ShouldBe("pending||TIME|period-end|period-end|later");
        then["user:never@example.com"].ShouldBe("pending|||period-end|period-end|period-end");
        then["user:leaves@example.com"].ShouldBe("accepted|||period-end|period-end|incomplete");
        then["user:olivia@example.com"].ShouldBe("||TIME|||period-end");
        then["service:nightly"].ShouldBe("|||||");
        var now = await DetailsAsync("");
        now["user:stays@example.com"].ShouldBe("accepted|user:slow@example.com|TIME|period-end|period-end|period-end");
        now["user:slow@example.com"].ShouldBe("accepted||TIME|period-end|period-end|period-end");

        async Task SetManagerAsync(string manager)
        {
            var page = await boss.GetAsync("/people/account?name=stays@example.com");
            var version = page.Text.Split("name=\"version\" value=\"")[1].Split('"')[0];
            (string, string)[] fields = [("name", "stays@example.com"), ("version", version), ("roles", "requester"), ("manager", manager)];
            (await LocalSite.SubmitAsync(boss, "/people/edit", fields)).Status.ShouldBe(303);
        }
    }

    [Fact]
    public async Task Directory_manager_who_left_after_the_period_is_not_reported_as_absent_at_its_end()
    {
        using var http = new HttpClient { BaseAddress = site.Site.Host.Url };
        var scim = new ScimClient(http);
        var lead = await scim.CreateUserAsync("lead@example.com");
        var report = await scim.CreateUserAsync("report@example.com");
        const string Manager = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:manager";
        (await scim.PatchAsync("/Users/" + report, $$"""{"op":"add","path":"{{Manager}}","value":"{{lead}}"}""")).Expect(200);
        var end = await EndPeriodAsync();
        (await DetailsAsync("to=" + end))["user:report@example.com"].ShouldBe("|user:lead@example.com|||period-end|incomplete");

        (await scim.DeleteAsync("/Users/" + lead)).Expect(204);

        var then = await DetailsAsync("to=" + end);
        then["user:report@example.com"].ShouldBe("||||later|incomplete");
        then["user:lead@example.com"].ShouldBe("||||incomplete|incomplete");
    }

    [Fact]
    public async Task Auditor_reads_people_accounts_groups_and_keys_without_any_control()
    {
        using var auditor = await site.JoinAsync(Olivia, "aldo", ["auditor"]);
        await site.PostAsync(Olivia, "/api/invitations", new { name = "kim@example.com", groups = (string[])["legal"] });
        await site.CreateKeyAsync(Olivia, "kim-bot", "requester");

        foreach (var path in (string[])["/people", "/people/account?name=kim@example.com", "/groups/members?group=legal", "/keys"])
        {
            var page = await auditor.GetAsync(path);
            page.Status.ShouldBe(200, path);
            var main = page.Text.Split("<main")[1].Split("</main>")[0];
            main.ShouldContain("kim");
            main.ShouldNotMatch("method=\"post\"|<dialog|row-menu|/people/(invite|data|reset|deactivate)|/keys/new|Sign in again");
        }
    }

    [Fact]
    public async Task Audit_page_describes_entries_and_their_differences()
    {
        using var auditor = await site.JoinAsync(Olivia, "alma", ["auditor"], "<b>");
        string[] approvers = ["group:a", "group:b"];
        await site.SendAsync(Olivia, HttpMethod.Put, "/api/policies/shown", new { approvers, requireMinApprovers = 2 });
        await site.SendAsync(Olivia, HttpMethod.Put, "/api/policies/shown", new { approvers, requireMinApprovers = 1 });

        (await auditor.GetAsync("/policies/shown")).Text.ShouldContain("href=\"/audit?subject=policy%3Ashown\"");
        var policy = (await auditor.GetAsync("/audit?subject=policy%3Ashown")).VisibleText();
        policy.ShouldMatch("Changed the policy shown.*2 → 1.*Created the policy shown");
        policy.ShouldNotContain("Invited");
        var account = await auditor.GetAsync("/audit?subject=user:alma@example.com");
        account.VisibleText().ShouldMatch("Added .*alma.*Invited .*alma.*roles: \\(not set\\) → auditor");
        account.Text.ShouldNotContain("<b>");
        (await auditor.GetAsync("/audit?subject=%00&type=%00&cursor=x&actor=x&to=9999-12-31")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Api_pages_the_log_and_refuses_invalid_filters()
    {
        var pat = TokenOf("pat", "operator");
        await site.CreateKeyAsync(pat, "page-1", "requester");
        await site.CreateKeyAsync(pat, "page-2", "requester");

        var first = (await site.SendAsync(Auditor, HttpMethod.Get, "/api/audit/admin?actor=pat@example.com&limit=1")).Json;
        var entry = first.GetProperty("items")[0];
        entry.EnumerateObject().Select(field => field.Name)
            .ShouldBe(["position", "at", "actor", "type", "subject", "before", "after", "approvalId", "prevHash", "hash"]);
        entry.GetProperty("after").GetProperty("name").GetString().ShouldBe("page-2");
        (await site.LogAsync($"actor=pat@example.com&cursor={first.GetProperty("nextCursor")}")).ShouldBe(["key.created service:page-1"]);
        foreach (var query in (string[])["cursor=x", "limit=0", "actor=x", "from=2027-01-02&to=2027-01-01", "type=%00"])
            (await site.Site.CallAsync(Auditor, HttpMethod.Get, "/api/audit/admin?" + query)).Status.ShouldBe(400, query);
    }

    [Fact]
    public async Task Signed_log_stays_valid_when_a_person_is_erased()
    {
        (await site.JoinAsync(Olivia, "erin", ["approver"], "sales")).Dispose();
        var services = site.Site.Host.Services;
        var roots = services.GetRequiredService<IAuditRootStore>();
        await Eventually.Async(async () => await roots.NewestAsync(default) is not null);
        await ActivatorUtilities.CreateInstance<AuditRootKeeper>(services, new ManualTime()).SignAsync(default);
        var signed = (await roots.NewestAsync(default))!.Text.Split('.')[1];
        JsonElement.Parse(Base64Url.DecodeFromChars(signed)).GetProperty("admin").GetProperty("hash")
            .GetString().ShouldBe((await site.EntriesAsync("limit=1"))[0].GetProperty("hash").GetString());

        await site.PostAsync(Olivia, "/api/people/erin@example.com/erase", new { reason = "Asked to be forgotten" });

        (await RunAsync("verify")).ShouldEndWith(" 0 faults");
        var export = await RunAsync("export");
        export.ShouldContain("person.erased");
        export.ShouldNotContain("erin@");
        using var auditor = await site.JoinAsync(Olivia, "axel", ["auditor"]);
        (await auditor.GetAsync("/audit")).VisibleText().ShouldMatch(@"Invited \(erased [0-9a-f]{8}\)");
    }

    [Fact]
    public async Task Local_account_that_scim_replaced_after_the_period_is_listed_as_it_was()
    {
        (await site.JoinAsync(Olivia, "mel", ["operator"], "payroll")).Dispose();
        var end = await EndPeriodAsync();
        using var http = new HttpClient { BaseAddress = site.Site.Host.Url };

        await new ScimClient(http).CreateUserAsync("mel@example.com");

        (await AccessAsync("to=" + end))["user:mel@example.com"].ShouldBe("local|operator|group:payroll|period-end|period-end");
    }

    [Fact]
    public async Task Interrupted_erasure_of_a_person_is_logged()
    {
        var id = await site.AskAsync(Olivia, new { title = "Pay ivy@example.com", approvers = (string[])["user:ivy@example.com"] });
        await site.PostAsync(Olivia, $"/api/approvals/{id}/cancel");
        var data = site.Site.Host.Services.GetRequiredService<PersonErasureService>();
        var caller = new Caller(Principal.User("ike@example.com"), [], Roles.Operator);
        // This fails the step that follows the erasure of a request.
        await site.Site.SqlAsync(
            "CREATE TRIGGER interrupt BEFORE UPDATE OF idempotency_body_hash ON approval_requests BEGIN SELECT RAISE(ABORT, 'Stop'); END");

        var failure = await Record.ExceptionAsync(() => data.EraseAsync(Principal.User("ivy@example.com"), caller, "Asked", null, default));

        await site.Site.SqlAsync("DROP TRIGGER interrupt");
        failure.ShouldNotBeNull();
        (await site.SendAsync(Olivia, HttpMethod.Get, $"/api/approvals/{id}")).Json.GetProperty("title").GetString().ShouldBe("(erased)");
        var entry = (await site.EntriesAsync("actor=ike@example.com&type=person.erased")).ShouldHaveSingleItem();
        entry.GetProperty("after").GetProperty("complete").GetBoolean().ShouldBeFalse();
        entry.ToString().ShouldNotContain("ivy@");
    }

    /// <summary>Returns a time after the newest entry of the log, and before anything that the test does next.</summary>
    private async Task<string> EndPeriodAsync()
    {
        var last = (await site.EntriesAsync("limit=1"))[0].GetProperty("at").GetDateTimeOffset();
        await Eventually.Async(() => TimeProvider.System.GetUtcNow() > last.AddMilliseconds(2));
        return UtcJsonConverter.Text(last.AddMilliseconds(1));
    }

    private async Task<Dictionary<string, string>> AccessAsync(string query) => (await site.RowsAsync("access.csv", query))
        .DistinctBy(row => row["principal"], StringComparer.Ordinal)
        .ToDictionary(
            row => row["principal"],
            row => string.Join('|', row["source"], row["roles"], row["groups"], row["rolesBasis"], row["groupsBasis"]),
            StringComparer.Ordinal);

    private async Task<Dictionary<string, string>> DetailsAsync(string query) => (await site.RowsAsync("access.csv", query))
        .DistinctBy(row => row["principal"], StringComparer.Ordinal)
        .ToDictionary(
            row => row["principal"],
            row => string.Join(
                '|', row["invitation"], row["manager"], row["lastSignInAt"].EndsWith('Z') ? "TIME" : row["lastSignInAt"],
                row["invitationBasis"], row["managerBasis"], row["lastSignInBasis"]),
            StringComparer.Ordinal);

    private async Task<string> RunAsync(string verb)
    {
        await using var output = new StringWriter();
        var settings = Settings.Read(("Database:ConnectionString", site.Site.Database.ConnectionString));
        (await OperatorCommands.RunAsync(["audit", verb], () => settings, output, output)).ShouldBe(0, output.ToString());
        return output.ToString().TrimEnd();
    }
}
