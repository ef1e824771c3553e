using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Agents;

/// <summary>Keys that say whose agent uses them: its limits, its place in the inbox, and its end.</summary>
public abstract class AgentTests(SharedServices services)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly User Olga = User.Approver("olga@company.com");

    [Fact]
    public async Task Key_says_whose_agent_uses_it()
    {
        var (agent, made) = await AgentAsync(new { owner = "user:Olga@Company.com", run = "run 4711", host = "build-7", questionsPerHour = 30 });
        const string Profile = """{"owner":"user:olga@company.com","run":"run 4711","host":"build-7","questionsPerHour":30,"callsPerHour":null}""";
        made.Json.GetProperty("agent").GetRawText().ShouldBe(Profile);
        (await services.Two.GetAsync(Root, "/api/keys")).Json.GetProperty("items").EnumerateArray().Single(key => key.GetProperty("name").GetString() == agent.Name).GetProperty("agent").GetRawText().ShouldBe(Profile);
    }

    [Theory]
    [InlineData("""{"run":"4711"}""", "agent.owner")]
    [InlineData("""{"owner":"group:ops"}""", "agent.owner")]
    [InlineData("""{"owner":"user:ann","run":" "}""", "agent.run")]
    [InlineData("""{"owner":"user:ann","host":"a\nb"}""", "agent.host")]
    [InlineData("""{"owner":"user:ann","questionsPerHour":-1}""", "agent.questionsPerHour")]
    [InlineData("""{"owner":"user:ann","callsPerHour":100001}""", "agent.callsPerHour")]
    public async Task Profile_that_says_nothing_useful_is_refused(string agent, string field)
    {
        var refused = await services.One.PostAsync(Root, "/api/keys", new { name = "agent", agent = JsonElement.Parse(agent) });
        refused.ExpectProblem(400, "invalid-request");
        refused.Json.GetProperty("errors").TryGetProperty(field, out _).ShouldBeTrue(refused.Text);
    }

    [Fact]
    public async Task Questions_are_limited_on_all_nodes_and_what_is_allowed_goes_on()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com", questionsPerHour = 2 });
        var first = new Approval(services.One, (await AskAsync(services.One, agent, "/a")).Expect(201).String("id"));
        (await first.Approve(Ann, new { allowance = new { uses = 5, forMs = 60_000 } })).Expect(200);
        var key = ("Idempotency-Key", Guid.NewGuid().ToString());
        var second = (await AskAsync(services.Two, agent, "/b", key)).Expect(201).String("id");

        var refused = await AskAsync(services.Two, agent, "/c");
        refused.ExpectProblem(429, "rate-limited");
        refused.String("detail").ShouldContain("2 human reviews per hour");
        refused.RetryAfter.ShouldNotBeNull().TotalMinutes.ShouldBeInRange(50, 60);
        refused.String("detail").ShouldMatch(@"Try again in \d+ min, at \d\d:\d\d UTC\.");
        (await AskAsync(services.One, agent, "/a")).Expect(201).Cause.ShouldBe("allowance");
        (await AskAsync(services.One, agent, "/b", key)).Expect(200).String("id").ShouldBe(second, "a repeat finds its question");
    }

    [Fact]
    public async Task What_is_allowed_and_what_is_repeated_count_as_no_question()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com", questionsPerHour = 2 });
        var key = ("Idempotency-Key", Guid.NewGuid().ToString());
        var first = new Approval(services.One, (await AskAsync(services.One, agent, "/a", key)).Expect(201).String("id"));
        (await AskAsync(services.One, agent, "/a", key)).Expect(200);
        (await first.Approve(Ann, new { allowance = new { uses = 5, forMs = 60_000 } })).Expect(200);
        for (var call = 0; call < 4; call++)
            (await AskAsync(services.One, agent, "/a")).Expect(201).Cause.ShouldBe("allowance");
        (await AskAsync(services.One, agent, "/b")).Expect(201).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Allowance_that_does_not_serve_a_request_lets_no_question_past_the_limit()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com", questionsPerHour = 1 });
        var first = new Approval(services.One, (await AskAsync(services.One, agent, "/a")).Expect(201).String("id"));
        (await first.Approve(Ann, new { allowance = new { uses = 1, forMs = 60_000 } })).Expect(200);
        (await services.One.PostAsync(agent, "/api/approvals", new { title = "Run", context = new { path = "/a" }, initiator = "user:ann@company.com" })).ExpectProblem(429, "rate-limited");
        (await services.One.GetAsync(agent, "/api/approvals/history")).Expect(200).Json.GetProperty("items").GetArrayLength().ShouldBe(1, "nothing was asked and withdrawn");

        var atOnce = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => AskAsync(services.One, agent, "/a")));
        atOnce.Select(reply => reply.Status).Order().ShouldBe([201, 429, 429, 429, 429, 429]);
        (await services.One.GetAsync(agent, "/api/approvals/pending")).Expect(200).Json.GetProperty("items").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Hook_of_an_agent_that_has_used_up_its_questions_hears_when_to_try_again()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com", questionsPerHour = 1 });
        (await AskAsync(services.One, agent, "/a")).Expect(201);
        var call = new { hook_event_name = "PreToolUse", tool_name = "Bash", tool_input = new { command = "ls" }, tool_use_id = "toolu_1" };
        var refused = (await services.Two.PostAsync(agent, "/api/hooks/claude-code", call)).Expect(200);
        var output = refused.Json.GetProperty("hookSpecificOutput");
        output.GetProperty("permissionDecision").GetString().ShouldBe("deny");
        output.GetProperty("permissionDecisionReason").GetString()!.ShouldMatch(@"Try again in \d+ min, at \d\d:\d\d UTC\.");
        refused.RetryAfter.ShouldNotBeNull().TotalMinutes.ShouldBeInRange(50, 60);
    }

    /// <summary>An agent that gets another status than 200 runs the tool.</summary>
    [Fact]
    public async Task Hook_of_a_stopped_agent_refuses_every_call()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com" });
        (await StopAsync(services.One, Olga, agent)).Expect(200);
        var output = (await services.One.PostAsync(agent, "/api/hooks/claude-code", new { })).Expect(200).Json.GetProperty("hookSpecificOutput");
        output.GetProperty("permissionDecision").GetString().ShouldBe("deny");
        output.GetProperty("permissionDecisionReason").GetString()!.ShouldContain("revoked");
        (await services.One.PostAsync(agent, "/api/hooks/copilot", new { })).Expect(200).String("permissionDecision").ShouldBe("deny");
    }

    [Fact]
    public async Task Requests_are_limited_also_those_that_nobody_is_asked_about()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com", callsPerHour = 2 });
        var first = new Approval(services.One, (await AskAsync(services.One, agent, "/a")).Expect(201).String("id"));
        (await first.Approve(Ann, new { allowance = new { uses = 5, forMs = 60_000 } })).Expect(200);
        (await AskAsync(services.Two, agent, "/a")).Expect(201).Cause.ShouldBe("allowance");
        (await AskAsync(services.Two, agent, "/a")).ExpectProblem(429, "rate-limited");
    }

    [Fact]
    public async Task Stop_revokes_the_keys_withdraws_the_questions_and_ends_the_allowances()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com" });
        var granted = new Approval(services.One, (await AskAsync(services.One, agent, "/a")).Expect(201).String("id"));
        (await granted.Approve(Ann, new { allowance = new { uses = 5, forMs = 60_000 } })).Expect(200);
        var open = new Approval(services.One, (await AskAsync(services.Two, agent, "/b")).Expect(201).String("id"));

        (await StopAsync(services.One, Ann, agent)).ExpectProblem(403, "forbidden");
        (await services.One.PostAsync(Root, "/api/agents/nobody-of-this-name/stop")).ExpectProblem(404, "not-found");
        (await StopAsync(services.One, Olga, agent)).Expect(200).Text.ShouldBe($$"""{"name":"{{agent.Name}}","keys":1,"questions":1,"allowances":1,"hasConfiguredKey":false}""");
        (await AskAsync(services.Two, agent, "/c")).ExpectProblem(401, "unauthenticated");
        var withdrawn = await open.Get(Root);
        (withdrawn.String("status"), withdrawn.Decision.GetProperty("by").GetRawText()).ShouldBe(("cancelled", """["user:olga@company.com"]"""));
        (await granted.Get(Root)).Json.GetProperty("allowance").GetProperty("until").GetDateTimeOffset().ShouldBeLessThan(TimeProvider.System.GetUtcNow().AddSeconds(1));
        (await services.Two.GetAsync(Root, "/api/approvals/pending?requester=service:" + agent.Name)).Json.GetProperty("items").GetArrayLength().ShouldBe(0);
        (await StopAsync(services.Two, Olga, agent)).Expect(200).Text.ShouldContain("\"keys\":0,\"questions\":0,\"allowances\":0");
    }

    [Fact]
    public async Task Stop_finishes_what_an_interrupted_one_has_left()
    {
        var (agent, made) = await AgentAsync(new { owner = "user:olga@company.com" });
        (await AskAsync(services.One, agent, "/a")).Expect(201);
        // The node died after the first step.
        (await services.One.SendAsync(Root, HttpMethod.Delete, "/api/keys/" + made.String("id"))).Expect(204);
        (await StopAsync(services.Two, Olga, agent)).Expect(200).Text.ShouldContain("\"keys\":0,\"questions\":1,\"allowances\":0");
    }

    [Fact]
    public async Task Inbox_shows_the_questions_of_an_agent_together()
    {
        var (agent, _) = await AgentAsync(new { owner = "user:olga@company.com", run = "run 4711" });
        foreach (var path in new[] { "/a", "/b" })
            (await AskAsync(services.One, agent, path)).Expect(201);
        // A node keeps its list of agents for two seconds.
        var page = "";
        await Eventually.Async(async () => (page = (await services.Two.GetAsync(Ann, "/?requester=service:" + agent.Name)).Expect(200).Text).Contains("run 4711", StringComparison.Ordinal));
        page.ShouldContain("data-select-group");
        page.ShouldNotContain($"/agents/{agent.Name}/stop", customMessage: "only who answers for it stops it");
        (await services.Two.GetAsync(Root, "/?tab=all&requester=service:" + agent.Name)).Text.ShouldContain($"/agents/{agent.Name}/stop");
    }

    private static Task<Reply> AskAsync(Service node, User agent, string path, params (string, string)[] headers) =>
        node.SendAsync(agent, HttpMethod.Post, "/api/approvals", new { title = "Run write_file", context = new { path } }, headers);

    private static Task<Reply> StopAsync(Service node, User by, User agent) => node.PostAsync(by, $"/api/agents/{agent.Name}/stop");

    /// <summary>An agent with a key, and with a policy of its own.</summary>
    private async Task<(User Agent, Reply Key)> AgentAsync(object profile)
    {
        var name = "agent-" + Guid.NewGuid().ToString("N");
        var policy = new { requesters = new[] { "service:" + name }, approvers = new[] { "user:ann@company.com", "user:bob@company.com" }, requireMinApprovers = 1, allowance = new { sameAs = new[] { "/path" }, uses = 20, forMs = 7_200_000 } };
        (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201);
        var made = (await services.One.PostAsync(Root, "/api/keys", new { name, roles = new[] { "requester" }, agent = profile })).Expect(201);
        return (new User(name, made.String("key")), made);
    }
}
