using System.Text.Json;
using Approvals.Host.Tests.Api.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.Api;

/// <summary>Agents that send their hooks over HTTP.</summary>
public sealed class HookTests : IDisposable
{
    private const string Call = """{"session_id":"s1","cwd":"/srv/shop","hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"npm test"},"tool_use_id":"toolu_1"}""";

    private readonly ApiHost host = new();

    public void Dispose() => host.Dispose();

    [Theory]
    [InlineData("approve", "{}", "allow")]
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
        (await asking).GetProperty("hookSpecificOutput").GetProperty("permissionDecision").GetString().ShouldBe(expected);
    }

    [Theory]
    [InlineData("not json")]
    [InlineData("""{"hook_event_name":"PreToolUse"}""")]
    [InlineData("")]
    public async Task Call_that_cannot_be_read_is_refused_with_an_answer_because_an_error_lets_it_through(string body)
    {
        using var agent = host.As("service:agent", "Requester");
        (await PostAsync(agent, "/api/hooks/claude-code", body)).GetProperty("continue").GetBoolean().ShouldBeFalse();
        (await PostAsync(agent, "/api/hooks/copilot", body.Length == 0 ? "[" : body)).GetProperty("permissionDecision").GetString().ShouldBe("deny");
    }

    [Theory]
    [InlineData("wait=9m", "wait: Must be a whole number")]
    [InlineData("approver=group:ops", "approver: Unknown query name")]
    public async Task Wrong_address_refuses_the_call(string query, string words)
    {
        using var agent = host.As("service:agent", "Requester");
        (await PostAsync(agent, "/api/hooks/claude-code?" + query, Call)).GetProperty("stopReason").GetString()!.ShouldContain(words);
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
        answer.GetProperty("continue").GetBoolean().ShouldBeFalse();
        answer.GetProperty("stopReason").GetString()!.ShouldContain("/api/hooks/claude-code");
        answer.GetProperty("permissionDecision").GetString().ShouldBe("deny");
        answer.GetProperty("permissionDecisionReason").GetString().ShouldBe(answer.GetProperty("stopReason").GetString());
        host.Log.Lines.Select(line => line.Text).ShouldContain("The hook of an agent could not ask for approval, so its tool call was refused: not-found, caller service:agent");
    }

    [Fact]
    public async Task Call_without_a_valid_key_is_refused()
    {
        using var stranger = host.Anonymous();
        (await PostAsync(stranger, "/api/hooks/claude-code", Call)).GetProperty("stopReason").GetString()!.ShouldContain("API key");
    }

    [Fact]
    public async Task Call_that_is_too_large_to_be_shown_is_refused()
    {
        using var agent = host.As("service:agent", "Requester");
        var call = Call.Replace("npm test", new string('x', 300 * 1024), StringComparison.Ordinal);
        (await PostAsync(agent, "/api/hooks/claude-code", call)).GetProperty("stopReason").GetString()!.ShouldContain("refused");
    }

    [Fact]
    public async Task Restart_of_the_node_refuses_the_call()
    {
        using var agent = host.As("service:agent", "Requester");
        var asking = PostAsync(agent, "/api/hooks/claude-code", Call);
        using var ann = host.As("ann");
        await Eventually.Async(async () => (await FirstPendingAsync(ann)).ValueKind == JsonValueKind.Object);
        host.Drain.End();
        (await asking).GetProperty("stopReason").GetString()!.ShouldContain("restarts");
        (await FirstPendingAsync(ann)).ValueKind.ShouldBe(JsonValueKind.Undefined, "the question was withdrawn");
    }

    /// <summary>The load balancers of deploy/ answer 504 after 75 s without a byte, and then the agent runs the tool.</summary>
    [Theory]
    [InlineData("approval", "\"permissionDecision\":\"allow\"")]
    [InlineData("restart", "restarts")]
    [InlineData("fault", "\"continue\":false")]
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
