using System.Text.Json;
using Approvals.Host.Tests.Support.Api;
using Approvals.Testing;

namespace Approvals.Host.Tests.Hooks;

/// <summary>Agents that send their hooks over HTTP.</summary>
public sealed class HookTests : IDisposable
{
    private const string Call = """{"session_id":"s1","cwd":"/srv/shop","hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"npm test"},"tool_use_id":"toolu_1"}""";

    private readonly ApiHost host = new();

    public void Dispose() => host.Dispose();

    [Theory]
    [InlineData("approve", """{"comment":"Not today."}""", "allow")]
    [InlineData("reject", """{"reason":"Not today."}""", "deny")]
    public async Task Answer_says_what_people_decided(string verdict, string body, string expected)
    {
        using var agent = host.As("service:agent", "Requester");
        var asking = PostAsync(agent, "/api/hooks/claude-code", Call);
        using var ann = host.As("ann");
        JsonElement question = default;
        await Eventually.Async(async () => (question = await FirstPendingAsync(ann)).ValueKind == JsonValueKind.Object);
        question.GetProperty("title").GetString().ShouldBe("Run Bash: npm test");
        (question.GetProperty("deadline").GetDateTimeOffset() - question.GetProperty("createdAt").GetDateTimeOffset()).ShouldBe(TimeSpan.FromSeconds(595), "people see for how long the agent waits");
        (await ann.PostAsync($"/api/approvals/{question.GetProperty("id").GetString()}/{verdict}", Json(body))).EnsureSuccessStatusCode();
        var output = (await asking).GetProperty("hookSpecificOutput");
        output.GetProperty("permissionDecision").GetString().ShouldBe(expected);
        output.GetProperty("permissionDecisionReason").GetString()!.ShouldContain("Not today.");
    }

    [Theory]
    [InlineData("not json", "denied")]
    [InlineData("""{"hook_event_name":"PreToolUse"}""", "denied")]
    [InlineData("", "denied")]
    public async Task Call_that_cannot_be_read_is_refused_with_an_answer_because_an_error_lets_it_through(string body, string reason)
    {
        using var agent = host.As("service:agent", "Requester");
        DenialIn(await PostAsync(agent, "/api/hooks/claude-code", body)).ShouldContain(reason);
        (await PostAsync(agent, "/api/hooks/copilot", body.Length == 0 ? "[" : body)).GetProperty("permissionDecision").GetString().ShouldBe("deny");
    }

    [Theory]
    [InlineData("wait=9m", "wait: Must be a whole number")]
    [InlineData("approver=group:ops", "approver: Unknown query name")]
    public async Task Wrong_address_refuses_the_call(string query, string words)
    {
        using var agent = host.As("service:agent", "Requester");
        DenialIn(await PostAsync(agent, "/api/hooks/claude-code?" + query, Call)).ShouldContain(words);
    }

    /// <summary>Whichever agent it is finds its own refusal.</summary>
    [Theory]
    [InlineData("/api/hooks/claude")]
    [InlineData("/api/hooks/windsurf")]
    [InlineData("/api/hooks/claude/code")]
    [InlineData("/api/hooks")]
    public async Task Address_without_the_name_of_an_agent_refuses_the_call_and_the_operator_reads_it(string path)
    {
        using var agent = host.As("service:agent", "Requester");
        var answer = await PostAsync(agent, path, Call);
        answer.GetProperty("decision").GetString().ShouldBe("block");
        answer.GetProperty("permission").GetString().ShouldBe("deny");
        answer.GetProperty("cancel").GetBoolean().ShouldBeTrue();
        DenialIn(answer).ShouldContain("/api/hooks/claude-code");
        answer.GetProperty("permissionDecision").GetString().ShouldBe("deny");
        answer.GetProperty("permissionDecisionReason").GetString().ShouldBe(DenialIn(answer));
        host.Log.Lines.Select(line => line.Text).ShouldContain("Denied a tool call because the agent hook could not create an approval request: not-found, caller service:agent");
    }

    [Fact]
    public async Task Call_without_a_valid_key_is_refused()
    {
        using var stranger = host.Anonymous();
        DenialIn(await PostAsync(stranger, "/api/hooks/claude-code", Call)).ShouldContain("API key");
    }

    [Theory]
    [InlineData("claude-code", 10)]
    [InlineData("claude-code", 300 * 1024)]
    [InlineData("claude", 10)]
    public async Task Permission_request_is_denied_under_its_own_event_name(string name, int size)
    {
        using var stranger = host.Anonymous();
        var call = Call.Replace("PreToolUse", "PermissionRequest", StringComparison.Ordinal).Replace("npm test", new string('x', size), StringComparison.Ordinal);
        var output = (await PostAsync(stranger, "/api/hooks/" + name, call)).GetProperty("hookSpecificOutput");
        output.GetProperty("hookEventName").GetString().ShouldBe("PermissionRequest");
        output.GetProperty("decision").GetProperty("behavior").GetString().ShouldBe("deny");
    }

    [Theory]
    [InlineData("gemini")]
    [InlineData("cursor")]
    [InlineData("cline")]
    public async Task Claude_Code_is_denied_at_the_URL_of_another_agent(string name)
    {
        using var agent = host.As("service:agent", "Requester");
        using var stranger = host.Anonymous();
        DenialIn(await PostAsync(agent, "/api/hooks/" + name, Call)).ShouldContain("called by claude-code");
        DenialIn(await PostAsync(stranger, "/api/hooks/" + name, Call)).ShouldContain("API key");
    }

    [Fact]
    public async Task Tool_call_under_an_unknown_event_is_denied()
    {
        using var agent = host.As("service:agent", "Requester");
        DenialIn(await PostAsync(agent, "/api/hooks/claude-code", Call.Replace("PreToolUse", "BeforeToolUse", StringComparison.Ordinal))).ShouldContain("unknown event");
    }

    [Fact]
    public async Task Call_that_is_too_large_to_be_shown_is_refused()
    {
        using var agent = host.As("service:agent", "Requester");
        var call = Call.Replace("npm test", new string('x', 300 * 1024), StringComparison.Ordinal);
        DenialIn(await PostAsync(agent, "/api/hooks/claude-code", call)).ShouldContain("denied");
    }

    [Fact]
    public async Task Restart_of_the_node_refuses_the_call()
    {
        using var agent = host.As("service:agent", "Requester");
        var asking = PostAsync(agent, "/api/hooks/claude-code", Call);
        using var ann = host.As("ann");
        await Eventually.Async(async () => (await FirstPendingAsync(ann)).ValueKind == JsonValueKind.Object);
        host.Drain.End();
        DenialIn(await asking).ShouldContain("is restarting");
        (await FirstPendingAsync(ann)).ValueKind.ShouldBe(JsonValueKind.Undefined, "the question was withdrawn");
    }

    /// <summary>The load balancers of deploy/ answer 504 after 75 s without a byte, and then the agent runs the tool.</summary>
    [Theory]
    [InlineData("approval", "\"permissionDecision\":\"allow\"")]
    [InlineData("restart", "is restarting")]
    [InlineData("fault", "\"permissionDecision\":\"deny\"")]
    public async Task Long_wait_is_never_silent_and_ends_with_an_answer(string end, string words)
    {
        using var agent = host.As("service:agent", "Requester");
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/hooks/claude-code?wait=86400") { Content = Json(Call) };
        using var answer = await WhileTimePassesAsync(agent.SendAsync(request, HttpCompletionOption.ResponseHeadersRead));
        ((int)answer.StatusCode, answer.Content.Headers.ContentType?.MediaType).ShouldBe((200, "application/json"));
        answer.Headers.GetValues("X-Accel-Buffering").ShouldBe(["no"]);
        using var body = new StreamReader(await answer.Content.ReadAsStreamAsync());
        var spaces = new char[2];
        await WhileTimePassesAsync(body.ReadBlockAsync(spaces, 0, spaces.Length));
        new string(spaces).ShouldBe("  ");

        using var ann = host.As("ann");
        JsonElement question = default;
        await Eventually.Async(async () => (question = await FirstPendingAsync(ann)).ValueKind == JsonValueKind.Object);
        if (end == "approval")
            (await ann.PostAsync($"/api/approvals/{question.GetProperty("id").GetString()}/approve", Json("{}"))).EnsureSuccessStatusCode();
        else if (end == "restart")
            host.Drain.End();
        else
            host.World.Failure = new InvalidOperationException("Nobody expected this.");
        JsonElement.Parse(await WhileTimePassesAsync(body.ReadToEndAsync())).GetRawText().ShouldContain(words);
    }

    private async Task<T> WhileTimePassesAsync<T>(Task<T> task)
    {
        await Eventually.Async(() =>
        {
            host.Time.Advance(TimeSpan.FromSeconds(15));
            return task.IsCompleted;
        });
        return await task;
    }

    /// <summary>The reason of the only denial that Claude Code obeys. It runs the tool after <c>continue: false</c>.</summary>
    private static string DenialIn(JsonElement answer)
    {
        var output = answer.GetProperty("hookSpecificOutput");
        (output.GetProperty("hookEventName").GetString(), output.GetProperty("permissionDecision").GetString()).ShouldBe(("PreToolUse", "deny"));
        return output.GetProperty("permissionDecisionReason").GetString()!;
    }

    private static async Task<JsonElement> FirstPendingAsync(HttpClient client) =>
        JsonElement.Parse(await client.GetStringAsync("/api/approvals/pending")).GetProperty("items").EnumerateArray().FirstOrDefault();

    private static async Task<JsonElement> PostAsync(HttpClient client, string path, string body)
    {
        using var answer = await client.PostAsync(path, Json(body));
        var text = await answer.Content.ReadAsStringAsync();
        ((int)answer.StatusCode).ShouldBe(200, text);
        return JsonElement.Parse(text);
    }

    private static StringContent Json(string body) => new(body, null, "application/json");
}
