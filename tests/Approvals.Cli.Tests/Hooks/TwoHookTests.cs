using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Hooks;

/// <summary>A call that reaches the user's hook and the project's hook, against the real server.</summary>
[Trait("Tier", "Release")]
public sealed class TwoHookTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string ClaudeCall = """{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{},"tool_use_id":"1"}""";
    private const string GeminiCall =
        """{"hook_event_name":"BeforeTool","timestamp":"2026-01-01T00:00:00Z","tool_name":"a","tool_input":{}}""";
    private const string CopilotCall = """{"sessionId":"s","timestamp":1767225600000,"toolName":"bash","toolArgs":{}}""";

    private readonly ScratchProject scratch = new();
    private readonly string requester = $"agent-{Guid.NewGuid():N}";

    private readonly HttpClient http = new()
    {
        BaseAddress = new Uri(service.Url),
        DefaultRequestHeaders = { Authorization = new("Bearer", Tokens.Create("ann", ["approver", "operator"], [])) },
    };

    public void Dispose()
    {
        http.Dispose();
        scratch.Dispose();
    }

    [Theory]
    [InlineData("claude-code", ClaudeCall, true)]
    [InlineData("claude-code", ClaudeCall, false)]
    [InlineData("gemini", GeminiCall, true)]
    [InlineData("copilot", CopilotCall, false)]
    public async Task One_approval_satisfies_both_hooks(string agent, string call, bool areConcurrent)
    {
        var first = HookAsync(call, $"{agent} --instance user --wait 90s");
        var id = await PendingAsync();
        var concurrent = areConcurrent ? HookAsync(call, $"{agent} --wait 60s") : null;
        await DecideAsync(id, "approve");
        (await first).Output.ShouldContain("\"allow\"");
        (await (concurrent ?? HookAsync(call, $"{agent} --wait 60s"))).Output.ShouldContain("\"allow\"");
        (await ListAsync("history")).ShouldBe([id]);
    }

    /// <summary>
    /// Copilot sends identical input for identical calls in a batch, and passes all calls to one hook before the next hook.
    /// </summary>
    [Fact]
    public async Task Identical_calls_in_one_batch_each_need_their_own_approval()
    {
        foreach (var verdict in (string[])["approve", "reject"])
        {
            var hook = HookAsync(CopilotCall, "copilot --instance user");
            await DecideAsync(await PendingAsync(), verdict);
            (await hook).Output.ShouldContain(verdict == "approve" ? "\"allow\"" : "\"deny\"");
        }

        (await HookAsync(CopilotCall, "copilot")).Output.ShouldContain("\"allow\"");
        (await HookAsync(CopilotCall, "copilot")).Output.ShouldContain("\"deny\"");
        (await ListAsync("history")).Count.ShouldBe(2);
    }

    [Fact]
    public async Task Second_hook_denies_a_call_whose_approval_was_revoked_after_the_first_hook()
    {
        var first = HookAsync(CopilotCall, "copilot --instance user");
        var id = await PendingAsync();
        await DecideAsync(id, "approve");
        (await first).Output.ShouldContain("\"allow\"");
        await DecideAsync(id, "revoke");
        var second = await HookAsync(CopilotCall, "copilot --wait 60s");
        second.Output.ShouldContain("\"deny\"");
        second.Output.ShouldContain("revoked");
    }

    private Task<Run> HookAsync(string call, string arguments) => Shell.RunAsync(
        $"approvals hook {arguments} <<< '{call}'",
        ("HOME", scratch.PathOf("home")), ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Tokens.Create(requester, ["requester"], [])));

    private async Task<string> PendingAsync()
    {
        await Eventually.Async(async () => (await ListAsync("pending")).Count > 0, TimeSpan.FromSeconds(60), "no request was created");
        return (await ListAsync("pending")).Single();
    }

    private async Task<List<string>> ListAsync(string list)
    {
        var page = await http.GetFromJsonAsync<JsonElement>($"/api/approvals/{list}?requester=user:{requester}");
        return [.. page.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("id").ToString())];
    }

    private async Task DecideAsync(string id, string action)
    {
        var body = action == "approve" ? new object() : new { reason = "No." };
        using var answer = await http.PostAsJsonAsync($"/api/approvals/{id}/{action}", body);
        answer.EnsureSuccessStatusCode();
    }
}
