using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.Hooks;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Hooks;

/// <summary>The command as an agent starts it, in a shell, against the real service.</summary>
[Trait("Tier", "CI")]
public sealed class HookCommandTests(RealService service) : IClassFixture<RealService>
{
    private const string Call = """{"session_id":"SESSION","cwd":"/srv/shop","hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"npm test"},"tool_use_id":"toolu_1"}""";

    private static readonly string Agent = Tokens.Create("agent", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann", ["approver"], ["ops"]);

    /// <summary>Part of all folders and sessions, because the same call would find the answer of an earlier run.</summary>
    private readonly string suffix = Guid.NewGuid().ToString("N");

    public static TheoryData<string> Agents => [.. HookFormat.Names];

    [Theory]
    [MemberData(nameof(Agents))]
    public async Task Server_stores_the_call_of_every_agent_and_the_hook_returns_the_decision(string agent)
    {
        var example = HookExample.Of(agent);
        (await AnswerAsync(agent, example, "approve")).ShouldContain(example.Allowed, Case.Sensitive);
        (await AnswerAsync(agent, example, "reject")).ShouldContain(example.Denied, Case.Sensitive);
    }

    [Theory]
    [InlineData("approve", "{}", "allow")]
    [InlineData("reject", """{"reason":"Not today."}""", "deny")]
    public async Task Agent_goes_on_only_after_an_approval(string verdict, string body, string expected)
    {
        using var hook = Hook(verdict, "approvals hook claude-code --approver group:ops");
        await DecideAsync(IsOf(verdict), verdict, body);
        var run = await hook.EndAsync();
        run.Exit.ShouldBe(0, run.Error);
        var output = JsonNode.Parse(run.Output)!["hookSpecificOutput"]!;
        output["permissionDecision"]!.GetValue<string>().ShouldBe(expected);
        if (verdict == "reject")
            output["permissionDecisionReason"]!.GetValue<string>().ShouldContain("Not today.");
    }

    /// <summary>Both hooks wait concurrently, because each takes five seconds.</summary>
    [Fact]
    public Task Question_leaves_the_inbox_when_the_time_is_over() => Task.WhenAll(TimeOutAsync("", "deny"), TimeOutAsync("--on-timeout ask", "ask"));

    /// <summary>Of these letters a request takes 256 KiB as UTF-8, and not half of them if they are escaped.</summary>
    [Fact]
    public async Task Call_in_Chinese_may_be_as_large_as_one_in_English()
    {
        var large = CallOf("large").Replace("npm test", "TEXT", StringComparison.Ordinal);
        using var hook = new Shell(
            $"text=$(printf '漢%.0s' {{1..80000}}); call='{large}'; printf '%s' \"${{call/TEXT/$text}}\" | approvals hook claude-code --approver group:ops", ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Agent));
        // A list leaves out so large a context, and no other call of this class has one.
        await DecideAsync(item => item["contextOmitted"]!.GetValue<bool>(), "approve", "{}");
        var run = await hook.EndAsync();
        run.Output.ShouldContain("\"permissionDecision\":\"allow\"", customMessage: run.Error);
    }

    [Fact]
    public async Task Question_is_withdrawn_when_the_agent_ends_the_hook()
    {
        using var hook = Hook("ended", "exec approvals hook claude-code --approver group:ops");
        await Eventually.Async(async () => await PendingAsync("ended") is not null, TimeSpan.FromSeconds(60));
        hook.Send("TERM");
        (await hook.EndAsync()).Exit.ShouldBe(2, "an agent runs the tool after any other exit code");
        (await PendingAsync("ended")).ShouldBeNull();
    }

    /// <returns>The exit code and the output of the hook.</returns>
    private async Task<string> AnswerAsync(string agent, HookExample example, string verdict)
    {
        var session = agent + verdict;
        var command = $"echo 'Größe 漢' > {session}";
        using var hook = new Shell(
            $"""approvals hook {agent} --approver group:ops <<< "$CALL" """,
            ("CALL", example.CallOf(command, FolderOf(session))), ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Agent));
        var body = verdict == "reject" ? """{"reason":"Not today."}""" : """{"comment":"Fine."}""";
        var id = await DecideAsync(IsOf(session), verdict, body);
        var run = await hook.EndAsync();

        using var approver = new Approver(service);
        var stored = (await approver.GetAsync(id))["context"]!["toolCall"]!;
        ((string?)stored["name"]).ShouldBe(example.Tool);
        ((string?)stored["arguments"]!["command"]).ShouldBe(command, stored.ToJsonString());
        return $"exit {run.Exit}: {run.Output}";
    }

    private async Task TimeOutAsync(string option, string expected)
    {
        var session = "late" + expected;
        // The hook reports an unavailable server 3 s after this time, so the time includes the slow first call of a new process.
        using var hook = Hook(session, $"approvals hook claude-code --approver group:ops --wait 5s {option}");
        var run = await hook.EndAsync();
        JsonNode.Parse(run.Output)!["hookSpecificOutput"]!["permissionDecision"]!.GetValue<string>().ShouldBe(expected, run.Error);
        (await PendingAsync(session)).ShouldBeNull();
    }

    /// <param name="session">The folder of the call has it too, by which the test finds the question.</param>
    private Shell Hook(string session, string command) => new(
        $"{command} <<< '{CallOf(session)}'", ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Agent));

    private async Task<string> DecideAsync(Func<JsonNode, bool> fits, string verdict, string body)
    {
        string? id = null;
        await Eventually.Async(async () => (id = await FindAsync(fits)) is not null, TimeSpan.FromSeconds(60), "nobody was asked");
        using var http = As(Ann);
        using var answer = await http.PostAsync($"/api/approvals/{id}/{verdict}", new StringContent(body, null, "application/json"));
        answer.EnsureSuccessStatusCode();
        return id!;
    }

    private Task<string?> PendingAsync(string session) => FindAsync(IsOf(session));

    private Func<JsonNode, bool> IsOf(string session) => item => item["context"]?["folder"]?.GetValue<string>() == FolderOf(session);

    private async Task<string?> FindAsync(Func<JsonNode, bool> fits)
    {
        using var http = As(Ann);
        var list = await http.GetFromJsonAsync<JsonNode>("/api/approvals/pending?mine=true&limit=200");
        return list!["items"]!.AsArray().FirstOrDefault(item => fits(item!))?["id"]!.GetValue<string>();
    }

    private string CallOf(string session) => Call.Replace("SESSION", session + suffix, StringComparison.Ordinal).Replace("/srv/shop", FolderOf(session), StringComparison.Ordinal);

    private string FolderOf(string session) => $"/srv/{session}{suffix}";

    private HttpClient As(string token) => new() { BaseAddress = new Uri(service.Url), DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
}
