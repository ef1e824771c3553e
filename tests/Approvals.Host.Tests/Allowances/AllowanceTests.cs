using System.Text.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Host.Tests.Redeeming;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Allowances;

/// <summary>People allow later requests when they approve one, and take that back.</summary>
public abstract partial class AllowanceTests(SharedServices services)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly object Offer = new { sameAs = new[] { "/tool", "/path" }, uses = 20, forMs = 7_200_000 };

    [Fact]
    public async Task What_was_allowed_asks_nobody_until_it_is_used_up()
    {
        var agent = await AgentAsync();
        var first = await AskAsync(agent, "/a");
        (await first.Get(Ann)).Json.GetProperty("allowance").GetRawText().ShouldBe("""{"sameAs":["/tool","/path"],"uses":20,"forMs":7200000,"used":0,"until":null}""");
        var granted = (await AllowAsync(first, 2)).Json.GetProperty("allowance");
        (granted.GetProperty("uses").GetInt32(), granted.GetProperty("forMs").GetInt64()).ShouldBe((2, 3_600_000));

        var (key, covered) = (("Idempotency-Key", Guid.NewGuid().ToString()), BodyOf("/a", "two"));
        var second = (await services.Two.SendAsync(agent, HttpMethod.Post, "/api/approvals", covered, key)).Expect(201);
        (second.String("status"), second.Cause, second.Decision.GetProperty("allowance").GetString()).ShouldBe(("approved", "allowance", first.Id));
        second.Decision.GetProperty("by").GetRawText().ShouldBe("""["user:ann@company.com"]""");
        (await services.One.SendAsync(agent, HttpMethod.Post, "/api/approvals", covered, key)).Expect(200).String("id").ShouldBe(second.String("id"));
        (await (await AskAsync(agent, "/b")).Get(agent)).String("status").ShouldBe("pending", "it is another path");

        foreach (var person in new[] { agent, Ann })
        {
            var item = (await services.Two.GetAsync(person, "/api/allowances")).Expect(200).Json.GetProperty("items").EnumerateArray().Single(item => item.GetProperty("approvalId").GetString() == first.Id);
            (item.GetProperty("used").GetInt32(), item.GetProperty("uses").GetInt32(), item.GetProperty("requester").GetString()).ShouldBe((1, 2, "service:" + agent.Name));
        }

        (await (await AskAsync(agent, "/a")).Get(agent)).Cause.ShouldBe("allowance");
        var third = await AskAsync(agent, "/a");
        (await third.Get(agent)).String("status").ShouldBe("pending");
        (await services.One.GetAsync(agent, "/api/allowances")).Json.GetProperty("items").GetArrayLength().ShouldBe(0);
        TypesOf(await first.Get(agent, "/audit")).ShouldBe(["requested", "vote-cast", "decided", "allowance-used", "allowance-used"]);
        // Nobody was asked about the second one, so nobody was told either.
        (await new Approval(services.One, second.String("id")).Get(Ann, "/notifications")).Json.GetProperty("items").EnumerateArray()
            .ShouldAllBe(item => item.GetProperty("event").GetString() != "requested");
    }

    [Fact]
    public async Task Allowance_never_crosses_to_another_server_or_out_of_the_sandbox()
    {
        var agent = await AgentAsync();
        var granting = new Approval(services.One, (await CreateAsync(new { tool = "sql", path = "/a", server = "staging", sandbox = true })).String("id"));
        await AllowAsync(granting, 1);
        (await CreateAsync(new { tool = "sql", path = "/a", server = "production", sandbox = true })).String("status").ShouldBe("pending");
        (await CreateAsync(new { tool = "sql", path = "/a", server = "staging", sandbox = false })).String("status").ShouldBe("pending");
        (await CreateAsync(new { tool = "sql", path = "/a" })).String("status").ShouldBe("pending");
        (await CreateAsync(new { tool = "sql", path = "/a", server = "staging", sandbox = true })).Cause.ShouldBe("allowance");

        async Task<Reply> CreateAsync(object context) => (await services.Two.PostAsync(agent, "/api/approvals", new { title = "Run sql", context })).Expect(201);
    }

    [Fact]
    public async Task Last_use_approves_a_request_without_a_key_after_another_policy_changed_on_another_node()
    {
        var agent = await AgentAsync();
        var granting = await AskAsync(agent, "/a");
        await AllowAsync(granting, 1);
        // Unlike the endpoint, the service does not refresh this node's policies, so they are also outdated when there is only one node.
        await Policies.PutAsync(services.One.Services, "other-" + agent.Name, new PolicyDocument { Requesters = ["service:other-" + agent.Name], Approvers = ["user:ann@company.com"] });
        (await (await AskAsync(agent, "/a")).Get(agent)).String("status").ShouldBe("approved");
        TypesOf(await granting.Get(agent, "/audit")).ShouldBe(["requested", "vote-cast", "decided", "allowance-used"]);
    }

    [Fact]
    public async Task Who_granted_it_the_requester_and_operators_end_it()
    {
        var agent = await AgentAsync();
        foreach (var person in new[] { Ann, agent, Root })
        {
            var first = await AskAsync(agent, "/" + person.Name);
            (await first.Delete(agent, "/allowance")).ExpectProblem(409, "not-decided");
            await AllowAsync(first, 5);
            (await first.Delete(User.Approver("bob@company.com"), "/allowance")).ExpectProblem(403, "forbidden");
            (await first.Delete(User.Approver("stranger@company.com"), "/allowance")).ExpectProblem(404, "not-found");
            var ended = (await first.Delete(person, "/allowance")).Expect(200);
            ended.Json.GetProperty("allowance").GetProperty("until").GetDateTimeOffset().ShouldBe(ended.Json.GetProperty("updatedAt").GetDateTimeOffset());
            (await first.Delete(person, "/allowance")).Expect(200).Json.GetProperty("version").GetInt32().ShouldBe(ended.Json.GetProperty("version").GetInt32());
            (await (await AskAsync(agent, "/" + person.Name)).Get(agent)).String("status").ShouldBe("pending");
            TypesOf(await first.Get(agent, "/audit"))[^1].ShouldBe("allowance-ended");
        }
    }

    [Fact]
    public async Task New_version_of_the_policy_ends_it()
    {
        var agent = await AgentAsync();
        await AllowAsync(await AskAsync(agent, "/a"), 5);
        await PutAsync(agent, Offer);
        (await (await AskAsync(agent, "/a")).Get(agent)).String("status").ShouldBe("pending");
        (await services.Two.GetAsync(agent, "/api/allowances")).Json.GetProperty("items").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task It_ends_when_who_granted_it_leaves_the_group_that_decides_and_stays_ended_when_they_come_back()
    {
        var (agent, name) = (await AgentAsync("group:release"), $"carl-{Guid.NewGuid():N}@company.com");
        var first = await AskAsync(agent, "/a");
        (await first.Approve(User.Issued(TimeProvider.System.GetUtcNow().AddMinutes(-2), name, ["approver"], "release"), new { allowance = new { uses = 5, forMs = 60_000 } })).Expect(200).Cause.ShouldBe("votes");
        (await (await AskAsync(agent, "/a")).Get(agent)).Cause.ShouldBe("allowance");
        (await services.One.GetAsync(User.Issued(TimeProvider.System.GetUtcNow().AddMinutes(-1), name, ["approver"], "other"), "/api/approvals/pending")).Expect(200);
        (await services.One.GetAsync(Root, "/approvals/" + first.Id)).Expect(200).Text.ShouldContain("The allowance ended because");
        // The rights of a person are written shortly after they were seen. The list shows it without a use.
        await Eventually.Async(async () => (await services.Two.GetAsync(agent, "/api/allowances")).Expect(200).Json.GetProperty("items").GetArrayLength() == 0);
        await Eventually.Async(async () => TypesOf(await first.Get(agent, "/audit"))[^1] == "allowance-ended");
        (await first.Get(Root, "/audit")).Json.GetProperty("items").EnumerateArray().Last().GetRawText().ShouldNotContain(agent.Name, customMessage: "it is nobody's act");
        (await services.One.GetAsync(Root, "/approvals/" + first.Id)).Expect(200).Text.ShouldContain("The allowance ended because an approver is no longer eligible.");
        (await services.Two.GetAsync(User.Approver(name, "release"), "/api/approvals/pending")).Expect(200);
        (await (await AskAsync(agent, "/a")).Get(agent)).String("status").ShouldBe("pending");
    }

    [Theory]
    [InlineData("""{"uses":21,"forMs":1}""", "allowance.uses")]
    [InlineData("""{"uses":1,"forMs":7200001}""", "allowance.forMs")]
    [InlineData("""{"uses":1}""", "allowance.forMs")]
    [InlineData("""{"forMs":1}""", "allowance.uses")]
    [InlineData("""{"uses":0,"forMs":1}""", "allowance.uses")]
    [InlineData("""{"uses":1,"forMs":1,"sameAs":["/tool"]}""", "allowance.sameAs")]
    public async Task Vote_that_allows_more_than_is_offered_is_refused_and_counts_for_nothing(string allowance, string field)
    {
        var asked = await AskAsync(await AgentAsync(), "/a");
        var refused = await asked.Approve(Ann, new { allowance = JsonElement.Parse(allowance) });
        refused.ExpectProblem(400, "invalid-request");
        refused.Json.GetProperty("errors").TryGetProperty(field, out _).ShouldBeTrue(refused.Text);
        (await asked.Get(Ann)).String("status").ShouldBe("pending");
    }

    [Theory]
    [InlineData("""{"sameAs":[],"uses":1,"forMs":1}""")]
    [InlineData("""{"sameAs":["/1","/2","/3","/4","/5","/6","/7","/8","/9"],"uses":1,"forMs":1}""")]
    [InlineData("""{"sameAs":["tool"],"uses":1,"forMs":1}""")]
    [InlineData("""{"sameAs":["/tool"],"uses":101,"forMs":1}""")]
    [InlineData("""{"sameAs":["/tool"],"uses":1,"forMs":86400001}""")]
    [InlineData("""{"sameAs":["/tool"],"uses":1}""")]
    public async Task Policy_with_an_offer_that_means_nothing_is_refused(string allowance) =>
        (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/never", new { approvers = new[] { "user:ann@company.com" }, allowance = JsonElement.Parse(allowance) }))
            .ExpectProblem(400, "invalid-request");

    [Fact]
    public async Task Who_asks_repeats_the_offer_and_does_not_change_it()
    {
        var agent = await AgentAsync();
        (await services.One.PostAsync(agent, "/api/approvals", new { title = "Run", allowance = new { sameAs = new[] { "/path", "/tool", "/path" }, uses = 20.0, forMs = 7_200_000 } })).Expect(201);
        foreach (var other in new object[] { new { sameAs = new[] { "/tool" }, uses = 20, forMs = 7_200_000 }, new { sameAs = new[] { "/tool", "/path" }, uses = 21, forMs = 7_200_000 } })
        {
            var refused = await services.Two.PostAsync(agent, "/api/approvals", new { title = "Run", allowance = other });
            refused.ExpectProblem(403, "policy-violation");
            refused.Json.GetProperty("errors").TryGetProperty("allowance", out _).ShouldBeTrue(refused.Text);
        }

        var free = User.Of("free@company.com", ["requester"]);
        (await services.One.PostAsync(free, "/api/approvals", new { title = "Run", allowance = Offer })).ExpectProblem(400, "invalid-request");
    }

    private static object BodyOf(string path, string text) => new { title = "Run write_file", context = new { tool = "write_file", path, text } };

    private static List<string> TypesOf(Reply audit) => [.. audit.Expect(200).Json.GetProperty("items").EnumerateArray().Select(row => row.GetProperty("type").GetString()!)];

    private static async Task<Reply> AllowAsync(Approval asked, int uses) => (await asked.Approve(Ann, new { allowance = new { uses, forMs = 3_600_000 } })).Expect(200);

    private async Task<Approval> AskAsync(User agent, string path) =>
        new(services.One, (await services.Two.PostAsync(agent, "/api/approvals", BodyOf(path, Guid.NewGuid().ToString()))).Expect(201).String("id"));

    /// <summary>A key that a policy of its own binds.</summary>
    protected async Task<User> AgentAsync(string approver = "user:ann@company.com", object? offer = null)
    {
        var name = "agent-" + Guid.NewGuid().ToString("N");
        var agent = new User(name, (await services.One.PostAsync(Root, "/api/keys", new { name, roles = new[] { "requester" } })).Expect(201).String("key"));
        await PutAsync(agent, offer ?? Offer, approver);
        return agent;
    }

    private async Task PutAsync(User agent, object offer, string approver = "user:ann@company.com")
    {
        var policy = new { requesters = new[] { "service:" + agent.Name }, stages = new[] { new { rules = new[] { new { from = new[] { approver, "user:bob@company.com" }, min = 1 } } } }, allowance = offer };
        (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + agent.Name, policy)).Status.ShouldBeOneOf(200, 201);
    }
}
