using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.NamedPolicies;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Routing;

/// <summary>Conditional stages, previews, replays and revocations through the API.</summary>
public abstract class RoutingTests(SharedServices services)
{
    private const string Large = """{"path":"/amount","op":"gt","value":10000}""";

    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    private readonly string name = "routing-" + Guid.NewGuid().ToString("N");

    private User Shop => User.Of($"shop-{name}@company.com", ["requester"]);

    private User Support => User.Approver($"support-{name}@company.com", name);

    private User Cfo => User.Approver($"cfo-{name}@company.com");

    [Fact]
    public async Task Large_request_needs_the_conditional_stage_and_says_why()
    {
        await PutAsync(Policy());
        var (small, large) = (await AskAsync(40), await AskAsync(12_400));
        (await small.Approve(Support)).String("status").ShouldBe("approved");
        (await small.Get(Cfo)).ExpectProblem(404, "not-found");
        (await large.Approve(Support)).String("status").ShouldBe("pending");
        (await large.Approve(Cfo)).Json.GetProperty("routing")[0].GetProperty("explanation").GetString().ShouldBe("CFO approval is required because amount (12,400) is over 10,000.");
        (await large.Get(Root, "/audit")).Json.GetProperty("items")[0].GetRawText().ShouldContain("\"actual\":12400");
    }

    [Fact]
    public async Task Auto_approval_skips_an_ordinary_stage_and_says_so()
    {
        const string Skipped = "CFO approval was skipped because an auto-approval rule approved the request.";
        await PutAsync(Policy($$""" "autoApprove":{{Large}}, """));
        var approval = await AskAsync(12_400);

        Reply[] replies = [await approval.Get(Shop), await services.One.PostAsync(Shop, "/api/approvals/preview", Body(12_400))];
        var page = await services.One.GetAsync(Root, "/approvals/" + approval.Id);

        foreach (var reply in replies)
        {
            reply.Json.GetProperty("routing")[0].GetProperty("explanation").GetString().ShouldStartWith(Skipped);
            reply.Json.GetProperty("skippedStages")[1].GetProperty("cause").GetString().ShouldBe("auto-approve");
        }

        page.Expect(200).Text.ShouldContain(Skipped);
        page.Text.ShouldContain("Support approval was skipped");
        page.Text.ShouldNotContain("approval is required");
    }

    [Fact]
    public async Task Mandatory_stage_asks_people_despite_auto_approval_and_an_allowance()
    {
        var policy = Policy($$""" "autoApprove":{{Large}},"allowance":{"sameAs":["/shop"],"uses":5,"forMs":60000}, """);
        policy["stages"]![1]!["mandatory"] = true;
        await PutAsync(policy);
        var granting = await AskAsync(12_400);
        var waiting = await AskAsync(12_400);

        foreach (var voter in new[] { Support, Cfo })
            (await granting.Approve(voter, new { allowance = new { uses = 5, forMs = 60_000 } })).Expect(200);

        (await granting.Get(Shop)).Cause.ShouldBe("votes");
        (await waiting.Get(Shop)).String("status").ShouldBe("pending");
        var later = await (await AskAsync(12_400)).Get(Shop);
        later.String("status").ShouldBe("pending");
        later.Json.GetProperty("stages")[1].GetProperty("mandatory").GetBoolean().ShouldBeTrue();
    }

    [Fact]
    public async Task Enforced_form_refuses_a_value_that_it_does_not_offer()
    {
        await PutAsync(Policy(""" "form":[{"name":"db","type":"choice","choices":["orders","payments"]}],"enforceForm":true, """));

        foreach (var path in new[] { "/api/approvals", "/api/approvals/preview" })
        {
            var refused = await services.Two.PostAsync(Shop, path, new { title = "Access", context = new { db = "Payments" } });
            refused.ExpectProblem(400, "invalid-request");
            refused.Json.GetProperty("errors").GetProperty("context.db")[0].GetString().ShouldBe("Must be one of: orders, payments.");
        }

        await services.Two.CreateAsync(Shop, new { title = "Access", context = new { db = "payments", amount = 1 } });
    }

    [Fact]
    public async Task Requester_cannot_drop_or_weaken_the_conditions_of_a_policy()
    {
        await PutAsync(Policy($$""" "autoReject":[{"when":{{Large}},"reason":"Too large."}], """));
        foreach (var terms in new[] { """ "autoReject":[] """, $$""" "stages":[{"name":"Support","rules":[{"from":["group:{{name}}"]}]}] """ })
        {
            foreach (var path in new[] { "/api/approvals", "/api/approvals/preview" })
                (await services.Two.PostAsync(Shop, path, JsonNode.Parse($$"""{"title":"Refund",{{terms}}}"""))).ExpectProblem(403, "policy-violation");
        }

        var rejected = await (await AskAsync(12_400)).Decided(Shop);
        (rejected.String("status"), rejected.Cause, rejected.Decision.GetProperty("reason").GetString()).ShouldBe(("rejected", "auto", "Too large."));
    }

    [Fact]
    public async Task Request_to_which_no_stage_applies_is_refused()
    {
        var body = JsonNode.Parse($$"""{"title":"Refund","context":{"amount":1},"stages":[{"when":{{Large}},"rules":[{"min":1}]}]}""");
        foreach (var path in new[] { "/api/approvals", "/api/approvals/preview" })
            (await services.One.PostAsync(Shop, path, body)).ExpectProblem(403, "policy-violation");
    }

    [Fact]
    public async Task Preview_stores_nothing_and_consumes_no_allowance()
    {
        await PutAsync(Policy(""" "allowance":{"sameAs":["/shop"],"uses":1,"forMs":60000}, """));
        var granting = await AskAsync(40);
        (await granting.Approve(Support, new { allowance = new { uses = 1, forMs = 60_000 } })).Expect(200);
        foreach (var (amount, cause) in new[] { (50, "allowance"), (12_400, null), (50, "allowance") })
            (await services.Two.PostAsync(Shop, "/api/approvals/preview", Body(amount))).Expect(200).String("cause").ShouldBe(cause);
        Items(await services.One.GetAsync(Shop, "/api/approvals/history")).Count.ShouldBe(1);
        Items(await services.One.GetAsync(Shop, "/api/approvals/pending")).ShouldBeEmpty();
        (await (await AskAsync(12_400)).Get(Shop)).String("status").ShouldBe("pending", "the CFO did not grant the allowance");
        (await (await AskAsync(50)).Get(Shop)).Cause.ShouldBe("allowance");
    }

    [Fact]
    public async Task Replay_reports_each_request_that_a_draft_would_treat_differently()
    {
        await PutAsync(Policy());
        var (rejected, approved, erased, pending) = (await AskAsync(40), await AskAsync(50), await AskAsync(60), await AskAsync(70));
        await AskAsync(12_400);
        (await rejected.Reject(Support)).Expect(200);
        (await approved.Approve(Support)).Expect(200);
        (await erased.Approve(Support)).Expect(200);
        (await erased.Post(Root, "/erase", new { reason = "Requested" })).Expect(200);

        var draft = Policy(""" "autoApprove":{"path":"/amount","op":"lt","value":100}, """);
        var (changes, examined, skipped, cursor) = (new List<(string?, string?)>(), 0, 0, (string?)null);
        do
        {
            var page = await services.Two.PostAsync(Root, $"/api/policies/{name}/replay{(cursor is null ? "" : "?cursor=" + cursor)}", draft);
            changes.AddRange(Items(page).Select(item => (item.GetProperty("id").GetString(), item.GetProperty("change").GetString())));
            (examined, skipped, cursor) = (examined + page.Json.GetProperty("examined").GetInt32(), skipped + page.Json.GetProperty("skipped").GetInt32(), page.String("nextCursor"));
        }
        while (cursor is not null);

        changes.ShouldBe([(rejected.Id, "approves-rejected"), (approved.Id, "approves"), (pending.Id, "approves")], ignoreOrder: true);
        (examined, skipped).ShouldBe((4, 1));
        (await services.One.GetAsync(Root, "/api/policies/" + name)).Json.GetProperty("version").GetInt32().ShouldBe(1);
        (await services.One.PostAsync(Root, $"/api/policies/{name}/replay?cursor=x", draft)).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    public async Task Replay_names_the_changed_fields_even_without_past_requests()
    {
        await PutAsync(Policy());
        var path = $"/api/policies/{name}/replay";

        var same = await services.Two.PostAsync(Root, path, Policy());
        var changed = await services.Two.PostAsync(Root, path, Policy($$""" "timeoutAction":"approve","autoApprove":{{Large}}, """));

        same.Json.GetProperty("changedFields").GetRawText().ShouldBe("[]");
        changed.Json.GetProperty("changedFields").GetRawText().ShouldBe("""["autoApprove","timeoutAction"]""");
        changed.Json.GetProperty("notSimulated").GetRawText().ShouldBe("""["timeoutAction"]""");
    }

    [Fact]
    public async Task Request_and_its_preview_name_a_rejection_rule_that_could_not_be_checked()
    {
        const string Failed = """{"path":"/testsPassed","op":"eq","value":false}""";
        await PutAsync(Policy($$""" "autoReject":[{"when":{{Failed}},"reason":"Tests must pass."}], """));

        foreach (var path in new[] { "/api/approvals/preview", "/api/approvals" })
        {
            var response = await services.One.PostAsync(Shop, path, Body(40));
            response.Json.GetProperty("unchecked").GetRawText().ShouldBe("""["Tests must pass."]""");
        }
    }

    [Fact]
    public async Task Stage_has_a_warning_until_enough_of_its_members_are_known()
    {
        await PutAsync(Policy());
        (await WarningsAsync()).ShouldBe(
        [
            $"Stage “Support” needs 1 approval from group:{name}, but has no known active members. Requests can get stuck.",
            $"Stage “CFO” needs 1 approval from user:{Cfo.Name}, but has no known active members. Requests can get stuck.",
        ]);
        foreach (var member in new[] { Support, Cfo })
            (await services.One.GetAsync(member, "/api/me")).Expect(200);
        await Eventually.Async(async () => (await WarningsAsync()).Count == 0);

        async Task<List<string>> WarningsAsync()
        {
            var policy = (await services.One.Services.GetRequiredService<ICurrentPolicies>().CurrentAsync()).Find(name)!;
            var warnings = await services.One.Services.GetRequiredService<PolicyWarningService>().FindAsync([policy], default);
            return [.. warnings.Select(warning => warning.Problem)];
        }
    }

    [Fact]
    public async Task Revocation_closes_the_gate_on_every_node_and_notifies_everyone_involved()
    {
        await PutAsync(Policy());
        var key = ("Idempotency-Key", name);
        var approval = new Approval(services.One, (await services.One.SendAsync(Shop, HttpMethod.Post, "/api/approvals", Body(12_400), key)).Expect(201).String("id"));
        (await approval.Post(Shop, "/revoke", new { reason = "Mistake" })).ExpectProblem(409, "not-decided");
        (await approval.Approve(Support)).Expect(200);
        (await approval.Approve(Cfo)).Expect(200);
        (await (approval with { Service = services.Two }).Get(Shop, "/gate")).Expect(200);
        (await approval.Post(Cfo, "/revoke", new { reason = " " })).ExpectProblem(400, "invalid-request");

        var revoked = (await approval.Post(Cfo, "/revoke", new { reason = "Mistake" })).Expect(200);

        (revoked.String("status"), revoked.String("validUntil")).ShouldBe(("approved", revoked.Json.GetProperty("revoked").GetProperty("at").GetString()!));
        (await approval.Post(Shop, "/revoke", new { reason = "Again" })).Text.ShouldBe(revoked.Text);
        foreach (var node in new[] { services.Two, services.One })
        {
            foreach (var path in new[] { "/gate", "/decision", "/decision?wait=5" })
                (await (approval with { Service = node }).Get(Shop, path)).ExpectProblem(410, "expired");
            (await node.SendAsync(Shop, HttpMethod.Post, "/api/approvals", Body(12_400), key)).ExpectProblem(409, "revoked");
        }

        foreach (var user in new[] { Shop, Support })
            await Eventually.Async(async () => Items(await services.Two.GetAsync(user, "/api/notifications")).Exists(item => item.GetProperty("event").GetString() == "revoked"));
    }

    private static List<JsonElement> Items(Reply list) => [.. list.Expect(200).Json.GetProperty("items").EnumerateArray()];

    private static object Body(int amount) => new { title = "Refund", context = new { amount, shop = "berlin" } };

    private JsonNode Policy(string more = "") => JsonNode.Parse($$"""
        {"requesters":["user:{{Shop.Name}}"],{{more}}"stages":[
          {"name":"Support","rules":[{"from":["group:{{name}}"]}]},{"name":"CFO","when":{{Large}},"rules":[{"from":["user:{{Cfo.Name}}"]}]}]}
        """)!;

    private async Task PutAsync(JsonNode policy) => (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201);

    private Task<Approval> AskAsync(int amount) => services.Two.CreateAsync(Shop, Body(amount));
}
