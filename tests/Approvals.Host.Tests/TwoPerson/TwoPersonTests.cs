using System.Text.Json;
using Approvals.Application.TwoPerson;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

public sealed class TwoPersonTests(AdminSite admin) : IClassFixture<AdminSite>
{
    private const string Keys = "/api/keys";

    private static readonly string[] Roles = ["operator", "approver"];

    private static readonly object Override = new { outcome = "approved", reason = "Incident 77." };

    [Fact]
    public async Task Operator_cannot_invite_accounts_to_vote_with()
    {
        var request = RequestOf(await admin.PostAsync(Olga, "/api/invitations", new { name = "puppet@example.com" }));

        (await admin.PostAsync(Olga, request + "/approve")).Status.ShouldBe(403);
        (await admin.PostAsync(Omar, request + "/override", Override)).Json.GetProperty("code").GetString().ShouldBe("policy-violation");
        RequestOf(await admin.PostAsync(Olga, request + "/apply")).ShouldBe(request);
        (await admin.Site.SqlAsync("SELECT count(*) FROM local_accounts WHERE name LIKE '%puppet%'")).ShouldBe(0L);
        (await admin.PostAsync(Olga, "/api/invitations", new { name = "no-address" })).Status.ShouldBe(400, "a link must be emailed");
    }

    [Fact]
    public async Task Change_with_a_personal_token_is_the_change_of_its_person_and_the_token_cannot_vote()
    {
        using var browser = admin.Site.Host.Visitor();
        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, "/api/invitations", new { name = "uma@example.com", roles = Roles }));
        await LocalSite.SubmitAsync(browser, await admin.Mailbox.NextLinkAsync(), ("password", LocalSite.Password));
        var token = await DeviceClient.SignInAsync(admin.Site.Host, browser, "vote admin");

        var own = RequestOf(await admin.PutPolicyAsync("by-uma", 1, token));
        (await admin.ReadAsync(own)).GetProperty("requester").GetString().ShouldBe("user:uma@example.com");
        (await browser.CallAsync(HttpMethod.Post, own + "/approve")).Status.ShouldBe(403);
        await admin.ApproveAsync(own);
        await ShowsAsync(browser, own["/api".Length..], "This change was applied");
        (await admin.PutPolicyAsync("by-uma", 1, token)).Status.ShouldBe(200);

        var other = RequestOf(await admin.PutPolicyAsync("by-olga", 1));
        (await admin.PostAsync(token, other + "/approve")).Status.ShouldBe(403);
        (await browser.CallAsync(HttpMethod.Post, other + "/approve")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Link_that_an_operator_saw_before_email_was_required_does_not_work()
    {
        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, "/api/invitations", new { name = "kept@example.com" }));
        var link = await admin.Mailbox.NextLinkAsync();
        using var visitor = admin.Site.Host.Visitor();
        (await visitor.GetAsync(link)).Status.ShouldBe(200);

        await admin.Site.SqlAsync(
            "UPDATE invitations SET is_emailed = false "
            + "WHERE person_id IN (SELECT person_id FROM local_accounts WHERE name LIKE '%kept@%')");

        (await visitor.GetAsync(link)).Status.ShouldBe(404);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Operator_cannot_join_a_group_until_another_person_approves()
    {
        using var jo = await admin.JoinAsync("jo@example.com");
        await ApplyAsync(jo, await ProposeAsync(jo, "/groups", ("name", "security")));

        var page = await ProposeAsync(jo, "/groups/add", ("group", "security"), ("name", "jo@example.com"));

        (await jo.GetAsync("/api/me")).Text.ShouldNotContain("group:security");
        await ApplyAsync(jo, page);
        (await jo.GetAsync("/api/me")).Text.ShouldContain("group:security");
        await ApplyAsync(jo, await ProposeAsync(jo, "/groups/remove", ("group", "security"), ("name", "jo@example.com")));
        await ApplyAsync(jo, await ProposeAsync(jo, "/groups/delete", ("group", "security")));
        (await admin.ReadAsync("/api/groups")).ToString().ShouldNotContain("security");
    }

    [Fact]
    public async Task Operator_cannot_weaken_a_policy_and_the_request_shows_the_difference()
    {
        await admin.ApproveAndApplyAsync(await admin.PutPolicyAsync("deploy", min: 2));

        var refusal = await admin.PutPolicyAsync("deploy", min: 1);

        RequestOf(await admin.PutPolicyAsync("deploy", min: 1)).ShouldBe(RequestOf(refusal));
        (await admin.ReadAsync("/api/policies/deploy")).GetProperty("requireMinApprovers").GetInt32().ShouldBe(2);
        var approval = refusal.Json.GetProperty("approval");
        approval.GetProperty("context").GetProperty("before").ToString().ShouldContain("\"requireMinApprovers\":2");
        approval.GetProperty("context").GetProperty("after").ToString().ShouldContain("\"requireMinApprovers\":1");
        approval.GetProperty("highlights")[0].GetProperty("before").GetString().ShouldBe("/before");
        approval.GetProperty("validForMs").GetInt64().ShouldBe(24 * 3_600_000);
        (await admin.Site.CallAsync(Sam, HttpMethod.Get, RequestOf(refusal)["/api".Length..])).Status.ShouldBe(200, "Sam needs no role");
        await admin.ApproveAndApplyAsync(await admin.Site.CallAsync(Olga, HttpMethod.Delete, "/api/policies/deploy"));
        (await admin.Site.CallAsync(Olga, HttpMethod.Get, "/api/policies/deploy")).Status.ShouldBe(404);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Operator_cannot_create_a_key_to_override_with_and_a_key_needs_one_more_approval()
    {
        var run = await AskAsync(Testing.Tokens.Create("ci", ["requester"], []));
        var body = new { name = "bot", roles = new[] { "operator" }, groups = new[] { "ops" }, expiresAt = "2999-01-01T00:00:00.1234Z" };
        var refusal = await admin.PostAsync(Olga, Keys, body);
        (await admin.ReadAsync(Keys)).ToString().ShouldNotContain("\"bot\"");
        var applied = await admin.ApproveAndApplyAsync(refusal);
        var described = new ApiDescription((await admin.ReadAsync("/openapi/v1.json")).ToString());
        described.FaultsOf("POST /api/approvals/{id}/apply", 200, applied.ToString()).ShouldBeEmpty();
        var first = SecretOf(applied);
        var second = SecretOf(await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, Keys, body)));

        var request = await admin.ApproveAsync(RequestOf(await admin.PostAsync(first, run + "/override", Override)), Olga);

        RequestOf(await admin.PostAsync(first, run + "/override", Override)).ShouldBe(request);
        await admin.ApproveAsync(request, Sue);
        RequestOf(await admin.PostAsync(second, run + "/override", Override)).ShouldNotBe(request, "the approval is bound to the key");
        (await admin.PostAsync(second, request + "/apply")).Status.ShouldBe(403);
        (await admin.ReadAsync(run)).GetProperty("status").GetString().ShouldBe("pending");
        (await admin.PostAsync(first, request + "/apply")).Status.ShouldBe(200);
        (await admin.ReadAsync(run)).GetProperty("status").GetString().ShouldBe("approved");
    }

    [Fact]
    public async Task Approval_permits_only_its_change_by_its_caller_once()
    {
        var body = new { name = "once", roles = new[] { "requester" } };
        var request = await admin.ApproveAsync(RequestOf(await admin.PostAsync(Olga, Keys, body, key: "k1")));

        RequestOf(await admin.PostAsync(Olga, Keys, body with { roles = new[] { "operator" } })).ShouldNotBe(request);
        RequestOf(await admin.PostAsync(Omar, Keys, body)).ShouldNotBe(request);
        (await admin.PostAsync(Omar, request + "/apply")).Json.GetProperty("code").GetString().ShouldBe("forbidden");
        (await admin.PostAsync(Olga, Keys, body, key: "k1")).Status.ShouldBe(201);
        (await admin.PostAsync(Olga, Keys, body, key: "k1")).Status.ShouldBe(200);
        (await admin.PostAsync(Olga, request + "/apply")).Json.GetProperty("code").GetString().ShouldBe("already-redeemed");
        RequestOf(await admin.PostAsync(Olga, Keys, body)).ShouldNotBe(request);
        (await admin.Site.SqlAsync("SELECT count(*) FROM api_keys WHERE name = 'once'")).ShouldBe(1L);
    }

    [Fact]
    public async Task Approval_permits_nothing_after_its_target_changed()
    {
        await admin.ApproveAndApplyAsync(await admin.PutPolicyAsync("moving", min: 3));
        var stale = await admin.ApproveAsync(RequestOf(await admin.PutPolicyAsync("moving", min: 1)));
        await admin.ApproveAndApplyAsync(await admin.PutPolicyAsync("moving", min: 2));

        var fresh = RequestOf(await admin.PutPolicyAsync("moving", min: 1));

        fresh.ShouldNotBe(stale);
        RequestOf(await admin.PostAsync(Olga, stale + "/apply")).ShouldBe(fresh);
        (await admin.ReadAsync("/api/policies/moving")).GetProperty("requireMinApprovers").GetInt32().ShouldBe(2);
    }

    [Theory]
    [InlineData("revoke", 410)]
    [InlineData("reject", 409)]
    public async Task Revoked_or_rejected_request_leads_to_a_new_one(string action, int status)
    {
        var request = RequestOf(await admin.PutPolicyAsync(action, min: 1));
        if (action == "revoke")
            await admin.ApproveAsync(request);

        (await admin.PostAsync(Sam, $"{request}/{action}", new { reason = "No." })).Status.ShouldBe(200);

        (await admin.PostAsync(Olga, request + "/apply")).Status.ShouldBe(status);
        RequestOf(await admin.PutPolicyAsync(action, min: 1)).ShouldNotBe(request);
    }

    [Fact]
    public async Task Invalid_calls_dry_runs_and_calls_without_effect_need_no_approval()
    {
        await admin.ApproveAndApplyAsync(await admin.PutPolicyAsync("same", min: 2));

        (await admin.PutPolicyAsync("same", min: 2)).Status.ShouldBe(200);
        (await admin.PutPolicyAsync("same", min: 0)).Status.ShouldBe(400);
        var weaker = new { requireMinApprovers = 1 };
        (await admin.Site.CallAsync(Olga, HttpMethod.Put, "/api/policies/same?dryRun=true", weaker)).Status.ShouldBe(200);
        (await admin.PostAsync(Olga, await AskAsync(Olga) + "/apply")).Status.ShouldBe(404);
    }

    [Fact]
    public async Task Account_edit_without_effect_needs_no_approval_and_leaves_the_log_and_an_approved_link_alone()
    {
        const string Written = "SELECT (SELECT count(*) FROM admin_log) || ' ' || (SELECT count(*) FROM admin_requests)";
        const string Account = "FROM local_accounts JOIN invitations i USING (person_id) WHERE name = 'user:max@example.com'";
        using var eli = await admin.JoinAsync("eli@example.com");
        var invitation = new { name = "max@example.com", roles = new[] { "approver" } };
        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, "/api/invitations", invitation));
        await admin.Mailbox.NextLinkAsync();
        var written = await admin.Site.SqlAsync(Written);

        var saved = await LocalSite.SubmitAsync(eli, "/people/edit", ("name", "max@example.com"), ("version", "1"), ("roles", "approver"));

        saved.Header("Location").ShouldEndWith("done=saved");
        (await admin.Site.SqlAsync(Written)).ShouldBe(written);
        (await admin.Site.SqlAsync($"SELECT count(i.roles) {Account}")).ShouldBe(1L, "the link keeps its approved roles");
    }

    [Fact]
    public async Task Apply_replaces_an_approver_and_erases_a_request()
    {
        var run = await AskAsync(Testing.Tokens.Create("ci", ["requester"], []));

        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, run + "/replace", new { from = "user:ann", to = "user:bea" }));
        (await admin.PostAsync(Testing.Tokens.Create("bea", ["approver"], []), run + "/approve")).Status.ShouldBe(200);
        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, run + "/erase", new { reason = "Contains a secret." }));

        (await admin.ReadAsync(run)).GetProperty("title").GetString().ShouldBe("(erased)");
    }

    [Fact]
    public async Task Erasure_can_be_repeated_and_then_its_own_request_is_erased()
    {
        const string Erase = "/api/people/gone@example.com/erase";
        var body = new { reason = "Asked to be forgotten." };
        var cleanup = admin.Site.Host.Services.GetRequiredService<ProposalCleanup>();
        var refusal = await admin.PostAsync(Olga, Erase, body);
        var request = RequestOf(refusal);

        (await admin.ApproveAndApplyAsync(refusal)).GetProperty("erasure").ValueKind.ShouldBe(JsonValueKind.Object);
        await cleanup.EraseLapsedAsync(default);

        (await admin.PostAsync(Olga, Erase, body)).Status.ShouldBe(200);
        (await admin.ReadAsync(request)).ToString().ShouldContain("gone@example.com");
        (await admin.PostAsync(Sam, request + "/revoke", new { reason = "Finished." })).Status.ShouldBe(200);
        await cleanup.EraseLapsedAsync(default);
        (await admin.ReadAsync(request)).ToString().ShouldNotContain("gone@example.com");
        (await admin.ReadAsync(request + "/audit")).ToString().ShouldNotContain("gone@example.com");
    }

    [Fact]
    public async Task Pages_show_a_new_secret_once_and_never_delay_a_deactivation()
    {
        using var kim = await admin.JoinAsync("kim@example.com");
        (await admin.JoinAsync("lee@example.com")).Dispose();
        await admin.ApproveAndApplyAsync(await admin.PutPolicyAsync("bound", min: 1));
        var page = await ProposeAsync(
            kim, "/keys", ("name", "nightly"), ("roles", "requester"), ("days", "90"), ("policy", "bound"), ("owner", "kim@example.com"));
        await admin.ApproveAsync("/api" + page);

        (await LocalSite.SubmitAsync(kim, page + "/apply")).Text.ShouldMatch(@"ak_\w{20}");

        (await kim.GetAsync(page)).Text.ShouldNotMatch(@"ak_\w{20}");
        (await admin.ReadAsync("/api/policies/bound")).ToString().ShouldContain("service:nightly");
        var run = await AskAsync(Olga, "user:lee@example.com");
        var report = await LocalSite.SubmitAsync(
            kim, "/people/deactivate", ("name", "lee@example.com"), ("to", "jim"), ("sure", "jim"), ("requests", run[^36..]));
        report.Text.ShouldContain("The account has been deactivated");
        report.Text.ShouldContain("The replacement needs approval");
        await ApplyAsync(kim, RequestLinks.In(report).Single(link => link != run["/api".Length..]));
        (await admin.PostAsync(Testing.Tokens.Create("jim", ["approver"], []), run + "/approve")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Request_and_log_describe_a_policy_change_in_the_words_of_its_history()
    {
        const string Policy = "/api/policies/worded";
        const string Words = "Time to decide.*1 h → 2 h.*10 min → 20 min";
        var rules = new { approvers = new[] { "group:worded" }, timeoutMs = 3_600_000, remindBeforeMs = new[] { 600_000 } };
        var created = await admin.Site.CallAsync(Olga, HttpMethod.Put, Policy, rules);
        (await ReadPageAsync(RequestOf(created)["/api".Length..])).ShouldMatch("Rules of the new policy worded.*no decision within 1 h");
        await admin.ApproveAndApplyAsync(created);

        var slower = rules with { timeoutMs = 7_200_000, remindBeforeMs = [1_200_000] };
        var changed = await admin.Site.CallAsync(Olga, HttpMethod.Put, Policy + "?source=worded.json", slower);

        var request = await ReadPageAsync(RequestOf(changed)["/api".Length..]);
        request.ShouldMatch($"{Words}.*Source file.*worded.json.*Exact values.*timeoutMs: 3600000 → 7200000");
        await admin.ApproveAndApplyAsync(changed);
        (await ReadPageAsync("/audit?subject=policy:worded")).ShouldMatch($"{Words}.*Source file.*worded.json");

        async Task<string> ReadPageAsync(string path) => (await admin.Site.CallAsync(Omar, HttpMethod.Get, path)).VisibleText();
    }

    private static string SecretOf(JsonElement applied) => applied.GetProperty("key").GetProperty("key").GetString()!;

    private async Task ApplyAsync(BrowserClient browser, string page)
    {
        await admin.ApproveAsync("/api" + page);
        await ShowsAsync(browser, page, "This change was applied");
    }

    private async Task<string> AskAsync(string token, string approver = "user:ann")
    {
        var created = await admin.PostAsync(token, "/api/approvals", new { title = "Deploy", approvers = new[] { approver } });
        created.Status.ShouldBe(201, created.Text);
        return "/api/approvals/" + created.Json.GetProperty("id").GetString();
    }
}
