using System.Net;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Hooks;

/// <summary>Each agent gets a denial in its own format while the server is unavailable.</summary>
public sealed class HookOutageTests
{
    [Theory]
    [InlineData("claude-code", """{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"},"tool_use_id":"t"}""", "\"permissionDecision\":\"deny\"")]
    [InlineData("claude-code", """{"hook_event_name":"PermissionRequest","tool_name":"Bash","tool_input":{"command":"ls"}}""", "\"behavior\":\"deny\"")]
    [InlineData("gemini", """{"hook_event_name":"BeforeTool","tool_name":"a","tool_input":{}}""", "\"decision\":\"deny\"")]
    [InlineData("cline", """{"hookName":"PreToolUse","preToolUse":{"toolName":"a","parameters":{}}}""", "\"cancel\":true")]
    public async Task Call_is_denied_while_the_server_is_unavailable(string agent, string input, string expected)
    {
        var run = await HookAsync(agent, input);
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain(expected);
        run.Output.ShouldContain("server is unavailable");
    }

    [Theory]
    [InlineData("claude-code", "no JSON")]
    [InlineData("windsurf", """{"agent_action_name":"pre_run_command","tool_info":{"command_line":"ls"}}""")]
    public async Task Exit_code_blocks_where_no_answer_would_be_read(string agent, string input)
    {
        var run = await HookAsync(agent, input);
        (run.Exit, run.Output).ShouldBe((2, ""));
        run.Error.ShouldContain("The tool call was denied");
    }

    private static Task<Run> HookAsync(string agent, string input)
    {
        var service = new FakeService { RetryAfter = TimeSpan.FromHours(1) }.Refuse("POST /api/approvals", HttpStatusCode.ServiceUnavailable, "unavailable", "Maintenance.");
        return Run.Async(service, input, CancellationToken.None, "hook", agent);
    }
}
