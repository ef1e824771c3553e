using System.Text.Json.Nodes;
using Approvals.Agents.Hooks;
using Approvals.Agents.Tests.Support;

namespace Approvals.Agents.Tests.Hooks;

/// <summary>No form of a tool call passes without a request, and the request says where the call runs.</summary>
public sealed class FailClosedTests
{
    private const string ClineCli = """
        {"hookName":"tool_call","taskId":"t","workspaceRoots":["/w"],"tool_call":{"id":"c","name":"run_commands","input":{"commands":["rm -rf build"]}},
         "preToolUse":{"toolName":"run_commands","parameters":{"commands":"[\"rm -rf build\"]"}}}
        """;

    private const string VsCode = """{"hook_event_name":"PreToolUse","session_id":"s","tool_name":"run_in_terminal","tool_input":{"command":"rm -rf build"},"tool_use_id":"c","cwd":"/w"}""";

    private readonly FakeApi api = new() { Decision = _ => "rejected" };

    [Fact]
    public async Task Cline_CLI_call_creates_a_request_with_the_real_arguments()
    {
        JsonNode.Parse((await AnswerAsync("cline", ClineCli)).Output)!["cancel"]!.GetValue<bool>().ShouldBeTrue();
        api.Approvals.ShouldHaveSingleItem()["context"]!.ToJsonString().ShouldBe("""{"toolCall":{"name":"run_commands","arguments":{"commands":["rm -rf build"]}},"folder":"/w"}""");
    }

    [Fact]
    public async Task Copilot_in_VS_Code_gets_one_document_with_hookSpecificOutput()
    {
        var copilot = HookFormat.Find("copilot")!;
        copilot.Progress(HookFormat.Parse(VsCode), "Waiting").ShouldBeNull();
        copilot.Progress(HookFormat.Parse("""{"toolName":"bash","toolArgs":{}}"""), "Waiting").ShouldNotBeNull();
        foreach (var reply in (HookReply[])[await AnswerAsync("copilot", VsCode), copilot.Fail("The hook failed.")])
        {
            var output = JsonNode.Parse(reply.Output)!["hookSpecificOutput"]!;
            (output["hookEventName"]!.GetValue<string>(), output["permissionDecision"]!.GetValue<string>()).ShouldBe(("PreToolUse", "deny"));
        }
    }

    [Theory]
    [InlineData("cursor", """{"hook_event_name":"beforeShellExecution","command":"git clean -fdx","cwd":"","sandbox":true,"workspace_roots":["/home/kim/scratch"]}""", """{"folder":"/home/kim/scratch","sandbox":true}""")]
    [InlineData("cursor", """{"hook_event_name":"beforeShellExecution","command":"ls","cwd":"/a/b","sandbox":false,"workspace_roots":["/a"]}""", """{"folder":"/a/b","sandbox":false}""")]
    [InlineData("cursor", """{"hook_event_name":"beforeShellExecution","command":"ls","cwd":"","workspace_roots":["/a","/b"]}""", "{}")]
    [InlineData("claude-code", """{"hook_event_name":"PreToolUse","cwd":"","tool_name":"Bash","tool_input":{"dangerouslyDisableSandbox":true}}""", """{"sandbox":false}""")]
    [InlineData("gemini", """{"hook_event_name":"BeforeTool","tool_name":"a","tool_input":{},"mcp_context":{"server_name":"staging"}}""", """{"server":"staging"}""")]
    public async Task Context_names_the_target_of_the_call(string agent, string input, string target)
    {
        await AnswerAsync(agent, input);
        var context = api.Approvals.ShouldHaveSingleItem()["context"]!.AsObject();
        context.Remove("toolCall");
        context.ToJsonString().ShouldBe(target);
    }

    [Theory]
    [InlineData("claude-code", """{"hook_event_name":"Renamed","tool_name":"Bash","tool_input":{}}""")]
    [InlineData("codex", """{"hook_event_name":"Renamed","tool_name":"Bash","tool_input":{}}""")]
    [InlineData("copilot", """{"hook_event_name":"Renamed","tool_name":"Bash","tool_input":{}}""")]
    [InlineData("copilot", """{"tool_name":"Bash","tool_input":{}}""")]
    [InlineData("cursor", """{"hook_event_name":"renamed","command":"ls"}""")]
    [InlineData("gemini", """{"hook_event_name":"Renamed","tool_name":"a","tool_input":{}}""")]
    [InlineData("cline", """{"hookName":"renamed","tool_call":{"name":"a","input":{}}}""")]
    [InlineData("windsurf", """{"agent_action_name":"pre_renamed","tool_info":{"command_line":"ls"}}""")]
    public async Task Tool_call_under_an_unknown_event_is_denied(string agent, string input)
    {
        var reply = await AnswerAsync(agent, input);
        reply.Error.ShouldContain("unknown event");
        reply.ShouldBe(HookFormat.Find(agent)!.Fail(reply.Error));
    }

    [Theory]
    [InlineData("claude-code", """{"hook_event_name":"PostToolUseFailure","tool_name":"Bash","tool_input":{}}""")]
    [InlineData("claude-code", """{"hook_event_name":"NewEventWithoutTool"}""")]
    [InlineData("cursor", """{"hook_event_name":"afterShellExecution","command":"ls"}""")]
    [InlineData("cline", """{"hookName":"tool_result","postToolUse":{"toolName":"a"}}""")]
    public async Task Event_that_needs_no_decision_gets_an_empty_answer(string agent, string input) => (await AnswerAsync(agent, input)).ShouldBe(HookReply.Nothing);

    [Theory]
    [InlineData("claude-code", """{"hook_event_name":"PreToolUse","tool_name":"Read","tool_input":{}}""", true, 0)]
    [InlineData("claude-code", """{"hook_event_name":"PreToolUse","tool_name":"Read","tool_input":{}}""", false, 1)]
    [InlineData("claude-code", """{"hook_event_name":"PreToolUse","tool_name":"PowerShell","tool_input":{}}""", true, 1)]
    [InlineData("gemini", """{"hook_event_name":"BeforeTool","tool_name":"replace","tool_input":{}}""", true, 1)]
    [InlineData("gemini", """{"hook_event_name":"BeforeTool","tool_name":"glob","tool_input":{},"mcp_context":{"server_name":"s"}}""", true, 1)]
    [InlineData("cursor", """{"hook_event_name":"beforeMCPExecution","tool_name":"Read","tool_input":"{}"}""", true, 1)]
    public async Task Only_built_in_read_only_tools_are_skipped(string agent, string input, bool skipsReadOnly, int requests)
    {
        await AnswerAsync(agent, input, skipsReadOnly);
        api.Approvals.Count.ShouldBe(requests);
    }

    [Theory]
    [InlineData("claude-code", VsCode, "additionalContext")]
    [InlineData("codex", VsCode, "additionalContext")]
    [InlineData("copilot", """{"toolName":"bash","toolArgs":{}}""", "additionalContext")]
    [InlineData("cursor", """{"hook_event_name":"beforeShellExecution","command":"ls"}""", "agent_message")]
    [InlineData("gemini", """{"hook_event_name":"BeforeTool","tool_name":"a","tool_input":{}}""", "systemMessage")]
    [InlineData("cline", ClineCli, "contextModification")]
    public async Task Comment_of_an_approval_reaches_the_agent(string agent, string input, string member) =>
        (await DecideAsync(agent, input, "approved", "approve")).Output.ShouldContain($"\"{member}\":\"Approver's comment: Use staging.\"");

    [Fact]
    public async Task Comment_of_a_rejection_reaches_the_agent() => (await DecideAsync("cline", ClineCli, "rejected", "reject")).Output.ShouldContain("Approver's comment: Use staging.");

    private Task<HookReply> DecideAsync(string agent, string input, string outcome, string verdict)
    {
        api.Decision = _ => null;
        var votes = new JsonArray(new JsonObject { ["verdict"] = verdict, ["reason"] = null, ["comment"] = "Use staging." });
        return Gate(agent, skipsReadOnly: false).AnswerAsync(HookFormat.Parse(input), _ => api.Decide(outcome, approval => approval["votes"] = votes), default);
    }

    private Task<HookReply> AnswerAsync(string agent, string input, bool skipsReadOnly = false) => Gate(agent, skipsReadOnly).AnswerAsync(HookFormat.Parse(input), null, default);

    private HookGate Gate(string agent, bool skipsReadOnly) =>
        new(agent, HookFormat.Find(agent)!, api, new HookOptions(TimeSpan.FromMinutes(1), HookVerdict.Refuse) { SkipsReadOnly = skipsReadOnly }, new SlowTime());
}
