using Approvals.Host.Tests.Accounts;
using Approvals.Testing;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>Without two-person administration, each way around a quorum appears in the administration log and in the evidence.</summary>
[Trait("Tier", "CI")]
public sealed class ExceptionTests(EvidenceSite site) : IClassFixture<EvidenceSite>
{
    private static readonly string Ann = TokenOf("ann", "approver");
    private static readonly string Bob = TokenOf("bob", "approver");
    private static readonly string Rita = TokenOf("rita", "requester");
    private static readonly string Other = TokenOf("other", "operator");
    private static readonly string[] AnnAndBob = ["user:ann@example.com", "user:bob@example.com"];

    [Fact]
    public async Task Operator_invites_two_accounts_and_votes_with_both()
    {
        var ida = TokenOf("ida", "operator", "requester");
        await PutPolicyAsync(Other, "invite", new { approvers = (string[])["group:release"], requireMinApprovers = 2 });
        var id = await site.AskAsync(ida, new { title = "=1+1", policy = "invite" });
        foreach (var name in (string[])["one", "two"])
        {
            using var puppet = await site.JoinAsync(ida, name, ["approver"], "release");
            (await puppet.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        }

        (await site.LogAsync("actor=ida@example.com&type=account.invited"))
            .ShouldBe(["account.invited user:one@example.com", "account.invited user:two@example.com"]);
        (await site.ExceptionsAsync(id, "title", "actor", "relation", "voter")).ShouldBe(
        [
            "self-approval | '=1+1 | user:ida@example.com | requester | user:one@example.com",
            "self-approval | '=1+1 | user:ida@example.com | requester | user:two@example.com",
            "voter-added-to-group | '=1+1 | user:ida@example.com | requester | user:one@example.com",
            "voter-added-to-group | '=1+1 | user:ida@example.com | requester | user:two@example.com",
        ]);
    }

    [Fact]
    public async Task Finding_keeps_the_title_and_names_the_service_and_the_change()
    {
        var source = Support.Sources.At(2);
        var body = new { title = "./deploy.sh", approvers = AnnAndBob, concurrency = "cart", source };
        var id = await site.AskAsync(Rita, body);

        var decision = new { outcome = "approved", reason = "Incident 77." };
        (await site.Site.CallAsync(Other, HttpMethod.Post, $"/api/approvals/{id}/override", decision)).Status.ShouldBe(200);

        (await site.ExceptionsAsync(id, "title", "displayName")).ShouldBe(["override | ./deploy.sh | ./deploy.sh · cart: Change 2"]);
    }

    [Fact]
    public async Task Operator_joins_the_group_votes_and_leaves()
    {
        using var jo = await site.JoinAsync(Other, "jo", ["operator", "approver"]);
        var id = await site.AskAsync(Rita, new { title = "Deploy", approvers = (string[])["group:security"] });
        (string, string)[] membership = [("group", "security"), ("name", "jo@example.com")];

        (await LocalSite.SubmitAsync(jo, "/groups/add", membership)).Status.ShouldBe(303);
        (await jo.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        (await LocalSite.SubmitAsync(jo, "/groups/remove", membership)).Status.ShouldBe(303);

        (await site.LogAsync("actor=jo@example.com&type=group"))
            .ShouldBe(["group.member-added group:security", "group.member-removed group:security"]);
        var position = (await site.EntriesAsync("actor=jo@example.com&type=group.member-added"))[0].GetProperty("position");
        (await site.ExceptionsAsync(id, "actor", "relation", "details", "logPosition"))
            .ShouldBe([$"voter-added-to-group | user:jo@example.com | voter | group:security | {position}"]);
    }

    [Fact]
    public async Task Operator_becomes_the_manager_and_approves()
    {
        using var meg = await site.JoinAsync(Other, "meg", ["operator", "approver"]);
        using var ray = await site.JoinAsync(Other, "ray", ["requester"]);
        var rule = new { from = (string[])["manager"], fallback = (string[])["group:finance"] };
        await PutPolicyAsync(Other, "manager", new { stages = new[] { new { rules = new[] { rule } } } });
        var version = (await meg.GetAsync("/people/account?name=user:ray@example.com")).Text.Split("name=\"version\" value=\"")[1];
        (string, string)[] form =
            [("name", "ray@example.com"), ("version", version.Split('"')[0]), ("roles", "requester"), ("manager", "meg@example.com")];
        (await LocalSite.SubmitAsync(meg, "/people/edit", form)).Status.ShouldBe(303);

        var id = await site.AskAsync(TokenOf("ray", "requester"), new { title = "Taxi", policy = "manager" });
        (await meg.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);

        (await site.ExceptionsAsync(id, "actor", "relation", "details"))
            .ShouldBe(["approver-replaced | user:meg@example.com | voter | Changed the requester's manager"]);
    }

    [Fact]
    public async Task Operator_weakens_the_policy_approves_and_restores_it()
    {
        var wes = TokenOf("wes", "operator", "requester", "approver");
        var strict = new { approvers = AnnAndBob, requireMinApprovers = 2 };
        await PutPolicyAsync(Other, "weak", strict);

        await PutPolicyAsync(wes, "weak", new { approvers = (string[])["user:wes@example.com"], allowSelfApproval = true });
        var id = await site.AskAsync(wes, new { title = "Deploy", policy = "weak" });
        await site.PostAsync(wes, $"/api/approvals/{id}/approve");
        await PutPolicyAsync(wes, "weak", strict);

        (await site.LogAsync("actor=wes@example.com")).ShouldBe(["policy.updated policy:weak", "policy.updated policy:weak"]);
        (await site.ExceptionsAsync(id, "actor", "relation"))
            .ShouldBe(["self-approval | user:wes@example.com | requester", "policy-weakened | user:wes@example.com | requester"]);
        (await site.ExceptionsAsync(id, "details"))[1].ShouldEndWith(": allowSelfApproval, approvers, requireMinApprovers");
    }

    [Fact]
    public async Task Operator_cannot_override_their_own_run_through_a_key_and_is_named_for_other_overrides()
    {
        var kay = TokenOf("kay", "operator", "requester");
        var own = await site.AskAsync(kay, new { title = "Deploy", approvers = AnnAndBob });
        var foreign = await site.AskAsync(Rita, new { title = "Deploy", approvers = AnnAndBob });
        var key = await site.CreateKeyAsync(await site.CreateKeyAsync(kay, "first", "operator"), "second", "operator");
        var body = new { outcome = "approved", reason = "Urgent" };

        (await site.Site.CallAsync(kay, HttpMethod.Post, $"/api/approvals/{own}/override", body)).Status.ShouldBe(403);
        (await site.Site.CallAsync(key, HttpMethod.Post, $"/api/approvals/{own}/override", body)).Status.ShouldBe(403);
        await site.PostAsync(key, $"/api/approvals/{foreign}/override", body);

        (await site.LogAsync("actor=kay@example.com")).ShouldBe(["key.created service:first"]);
        (await site.LogAsync("actor=service:first")).ShouldBe(["key.created service:second"]);
        (await site.LogAsync("actor=service:second")).ShouldBe([$"request.overridden request:{foreign}"]);
        (await site.ExceptionsAsync(foreign, "actor", "keyCreatedBy", "details"))
            .ShouldBe(["override | service:second | service:first\nuser:kay@example.com | Urgent"]);
    }

    [Fact]
    public async Task Operator_replaces_an_approver_on_their_own_run()
    {
        var max = TokenOf("max", "operator", "requester");
        var own = await site.AskAsync(max, new { title = "Deploy", approvers = (string[])["user:ann@example.com"] });
        var foreign = await site.AskAsync(Rita, new { title = "Deploy", approvers = (string[])["user:ann@example.com"] });

        foreach (var id in new[] { own, foreign })
        {
            await site.PostAsync(max, $"/api/approvals/{id}/replace", new { from = "user:ann@example.com", to = "user:bob@example.com" });
            await site.PostAsync(Bob, $"/api/approvals/{id}/approve");
        }

        (await site.ExceptionsAsync(own, "actor", "relation")).ShouldBe(["approver-replaced | user:max@example.com | requester"]);
        (await site.ExceptionsAsync(foreign, "actor")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Service_that_rotated_its_own_key_can_still_replace_an_approver_of_its_run()
    {
        var body = new { name = "rotating", roles = (string[])["operator", "requester"] };
        var first = (await site.PostAsync(Other, "/api/keys", body)).Json.GetProperty("key").GetString()!;
        var second = (await site.PostAsync(first, "/api/keys", body)).Json.GetProperty("key").GetString()!;
        var id = await site.AskAsync(second, new { title = "Deploy", approvers = AnnAndBob });
        var replacement = new { from = "user:ann@example.com", to = "user:cy@example.com" };

        var replaced = await site.Site.CallAsync(second, HttpMethod.Post, $"/api/approvals/{id}/replace", replacement);

        replaced.Status.ShouldBe(200, replaced.Text);
        (await site.LogAsync("actor=service:rotating&type=request")).ShouldBe([$"request.approver-replaced request:{id}"]);
    }

    [Fact]
    public async Task Changes_and_requests_through_keys_lead_back_to_their_creator()
    {
        var lee = TokenOf("lee", "operator");
        var admin = await site.CreateKeyAsync(lee, "lee-admin", "operator");
        var pipeline = await site.CreateKeyAsync(lee, "lee-pipeline", "requester");
        var id = await site.AskAsync(pipeline, new { title = "Deploy", approvers = (string[])["user:three@example.com"] });
        using var puppet = await site.JoinAsync(admin, "three", ["approver"]);

        (await puppet.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);

        (await site.ExceptionsAsync(id, "actor", "relation", "details")).ShouldBe(
        [
            "self-approval | user:lee@example.com | requester | user:lee@example.com created or owns a key of service:lee-pipeline\n"
                + "user:lee@example.com saw the link for the account of user:three@example.com",
        ]);
    }

    [Fact]
    public async Task Ordinary_votes_under_a_tightened_policy_are_no_exception()
    {
        var tim = TokenOf("tim", "operator", "requester");
        await PutPolicyAsync(Other, "tight", new { approvers = AnnAndBob, requireComment = true });
        await PutPolicyAsync(Other, "tight", new { approvers = AnnAndBob });
        await PutPolicyAsync(tim, "tight", new { approvers = AnnAndBob, requireMinApprovers = 2 });
        var id = await site.AskAsync(tim, new { title = "Deploy", policy = "tight" });

        await site.PostAsync(Ann, $"/api/approvals/{id}/approve");
        await site.PostAsync(Bob, $"/api/approvals/{id}/approve");

        (await site.RowsAsync("history.csv")).ShouldContain(row => row["id"] == id);
        (await site.ExceptionsAsync(id)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Approval_by_timeout_is_an_exception()
    {
        var id = await site.AskAsync(Rita, new { title = "Deploy", approvers = AnnAndBob, timeoutMs = 1000, timeoutAction = "approve" });

        await Eventually.Async(async () => (await site.SendAsync(Rita, HttpMethod.Get, "/api/approvals/history")).Text
            .Contains(id, StringComparison.Ordinal));

        (await site.ExceptionsAsync(id)).ShouldBe(["approved-by-timeout"]);
    }

    [Fact]
    public async Task Two_erased_people_are_not_taken_for_one()
    {
        var pipeline = await site.CreateKeyAsync(TokenOf("uma", "operator"), "uma-pipeline", "requester");
        var byKey = await site.AskAsync(pipeline, new { title = "Deploy", approvers = (string[])["group:erased"] });
        var ned = TokenOf("ned", "operator", "requester");
        var byNed = await site.AskAsync(ned, new { title = "Deploy", approvers = (string[])["group:erased"] });
        await site.PostAsync(ned, "/api/invitations", new { name = "val@example.com", groups = (string[])["erased"] });
        var voter = Tokens.Create("vic@example.com", ["approver"], ["erased"]);
        await site.PostAsync(voter, $"/api/approvals/{byKey}/approve");
        await site.PostAsync(voter, $"/api/approvals/{byNed}/approve");

        foreach (var name in (string[])["uma", "val", "vic"])
            await site.PostAsync(Other, $"/api/people/{name}@example.com/erase", new { reason = "Asked to be forgotten" });

        (await site.ExceptionsAsync(byKey)).ShouldBeEmpty("the voter did not create the key");
        (await site.ExceptionsAsync(byNed)).ShouldBeEmpty("the requester added someone else to the group");
    }

    private async Task PutPolicyAsync(string token, string name, object policy) =>
        await site.SendAsync(token, HttpMethod.Put, $"/api/policies/{name}", policy);
}
