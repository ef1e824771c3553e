using System.Text.Json.Nodes;
using Approvals.Agents.Hooks;

namespace Approvals.Agents.Tests.Hooks;

/// <summary>
/// What each agent sends and reads, in the form of the examples in its documentation (docs/reference/agent-rules.md names the pages).
/// </summary>
public sealed class HookFormatTests
{
    private const string ClaudePreToolUse = """
        {"session_id":"abc123","transcript_path":"/home/ann/.claude/projects/shop/session.jsonl","cwd":"/srv/shop","permission_mode":"default","hook_event_name":"PreToolUse",
         "tool_name":"Bash","tool_input":{"command":"npm test","description":"Run test suite","timeout":120000},"tool_use_id":"toolu_01ABC123"}
        """;

    private const string ClaudePermission = """
        {"session_id":"abc123","transcript_path":null,"cwd":"/srv/shop","permission_mode":"default","hook_event_name":"PermissionRequest","tool_name":"Bash",
         "tool_input":{"command":"rm -rf node_modules"},"permission_suggestions":[{"type":"addRules","rules":[{"toolName":"Bash"}],"behavior":"allow","destination":"localSettings"}]}
        """;

    private const string CodexPreToolUse = """
        {"session_id":"s1","transcript_path":null,"cwd":"/srv/shop","hook_event_name":"PreToolUse","model":"m","turn_id":"t1","permission_mode":"default","tool_name":"apply_patch","tool_use_id":"call_1",
         "tool_input":{"command":"*** Begin Patch"}}
        """;

    private const string CopilotPreToolUse = """{"timestamp":1704614600000,"cwd":"/srv/shop","sessionId":"s1","toolName":"bash","toolArgs":"{\"command\":\"rm -rf dist\",\"description\":\"Clean build directory\"}"}""";

    private const string CopilotInVsCodeForm = """{"hook_event_name":"PreToolUse","session_id":"s1","timestamp":"2026-01-31T09:30:00Z","cwd":"/srv/shop","tool_name":"Bash","tool_input":{"command":"rm -rf dist"}}""";

    private const string GeminiBeforeTool = """
        {"session_id":"s1","transcript_path":"/tmp/session.json","cwd":"/srv/shop","hook_event_name":"BeforeTool","timestamp":"2026-01-31T09:30:00Z","tool_name":"run_shell_command","tool_input":{"command":"npm test"}}
        """;

    private const string CursorShell = """
        {"conversation_id":"c1","generation_id":"g1","model":"m","hook_event_name":"beforeShellExecution","cursor_version":"1.7.2","workspace_roots":["/srv/shop"],"user_email":null,"transcript_path":null,
         "command":"npm install","cwd":"/srv/shop","timeout":30}
        """;

    private const string CursorMcp = """{"conversation_id":"c1","hook_event_name":"beforeMCPExecution","tool_name":"create_issue","tool_input":"{\"title\":\"Bug\"}","url":"https://mcp.example.com"}""";

    private const string CursorTool = """{"conversation_id":"c1","hook_event_name":"preToolUse","tool_name":"Write","tool_input":{"path":"a.txt"},"tool_use_id":"abc123","cwd":"/srv/shop","model":"m"}""";

    private const string ClinePreToolUse = """
        {"clineVersion":"3.0.0","hookName":"PreToolUse","timestamp":"2026-01-31T09:30:00Z","taskId":"t1","workspaceRoots":["/srv/shop"],"userId":"u1","preToolUse":{"toolName":"write_to_file","parameters":{"path":"a.js"}}}
        """;

    private const string WindsurfCommand = """{"agent_action_name":"pre_run_command","trajectory_id":"t1","execution_id":"e1","timestamp":"2026-01-31T09:30:00Z","tool_info":{"command_line":"npm install package-name","cwd":"/srv/shop"}}""";

    private const string WindsurfMcp = """{"agent_action_name":"pre_mcp_tool_use","trajectory_id":"t1","tool_info":{"mcp_server_name":"github","mcp_tool_arguments":{"owner":"shop"},"mcp_tool_name":"create_issue"}}""";

    [Theory]
    [InlineData("claude-code", ClaudePreToolUse, "Bash", """{"command":"npm test","description":"Run test suite","timeout":120000}""", "abc123", "toolu_01ABC123", "/srv/shop")]
    [InlineData("claude-code", ClaudePermission, "Bash", """{"command":"rm -rf node_modules"}""", "abc123", null, "/srv/shop")]
    [InlineData("codex", CodexPreToolUse, "apply_patch", """{"command":"*** Begin Patch"}""", "s1", "call_1", "/srv/shop")]
    [InlineData("copilot", CopilotPreToolUse, "bash", """{"command":"rm -rf dist","description":"Clean build directory"}""", "s1", null, "/srv/shop")]
    [InlineData("copilot", CopilotInVsCodeForm, "Bash", """{"command":"rm -rf dist"}""", "s1", null, "/srv/shop")]
    [InlineData("gemini", GeminiBeforeTool, "run_shell_command", """{"command":"npm test"}""", "s1", null, "/srv/shop")]
    [InlineData("cursor", CursorShell, "Shell", """{"command":"npm install"}""", "c1", null, "/srv/shop")]
    [InlineData("cursor", CursorMcp, "create_issue", """{"title":"Bug"}""", "c1", null, null)]
    [InlineData("cursor", CursorTool, "Write", """{"path":"a.txt"}""", "c1", "abc123", "/srv/shop")]
    [InlineData("cline", ClinePreToolUse, "write_to_file", """{"path":"a.js"}""", "t1", null, "/srv/shop")]
    [InlineData("windsurf", WindsurfCommand, "run_command", """{"command":"npm install package-name"}""", "t1", null, "/srv/shop")]
    [InlineData("windsurf", WindsurfMcp, "create_issue", """{"owner":"shop"}""", "t1", null, null)]
    public void Call_is_read(string agent, string input, string tool, string arguments, string session, string? id, string? folder)
    {
        var call = HookFormat.Find(agent)!.Read(HookFormat.Parse(input)).ShouldNotBeNull();
        (call.Tool, call.Session, call.Id, call.Folder).ShouldBe((tool, session, id, folder));
        JsonNode.DeepEquals(JsonNode.Parse(call.Arguments.GetRawText()), JsonNode.Parse(arguments)).ShouldBeTrue(call.Arguments.GetRawText());
    }

    [Theory]
    [InlineData("claude-code", ClaudePreToolUse, """{"hookSpecificOutput":{"hookEventName":"PreToolUse","permissionDecision":"allow","permissionDecisionReason":"why"}}""", """{"hookSpecificOutput":{"hookEventName":"PreToolUse","permissionDecision":"deny","permissionDecisionReason":"why"}}""", """{"hookSpecificOutput":{"hookEventName":"PreToolUse","permissionDecision":"ask","permissionDecisionReason":"why"}}""")]
    [InlineData("claude-code", ClaudePermission, """{"hookSpecificOutput":{"hookEventName":"PermissionRequest","decision":{"behavior":"allow"}}}""", """{"hookSpecificOutput":{"hookEventName":"PermissionRequest","decision":{"behavior":"deny","message":"why"}}}""", "{}")]
    [InlineData("codex", CodexPreToolUse, "{}", """{"hookSpecificOutput":{"hookEventName":"PreToolUse","permissionDecision":"deny","permissionDecisionReason":"why"}}""", null)]
    [InlineData("codex", ClaudePermission, """{"hookSpecificOutput":{"hookEventName":"PermissionRequest","decision":{"behavior":"allow"}}}""", """{"hookSpecificOutput":{"hookEventName":"PermissionRequest","decision":{"behavior":"deny","message":"why"}}}""", "{}")]
    [InlineData("copilot", CopilotPreToolUse, """{"permissionDecision":"allow","permissionDecisionReason":"why"}""", """{"permissionDecision":"deny","permissionDecisionReason":"why"}""", """{"permissionDecision":"ask","permissionDecisionReason":"why"}""")]
    [InlineData("gemini", GeminiBeforeTool, """{"decision":"allow"}""", """{"decision":"deny","reason":"why"}""", null)]
    [InlineData("cursor", CursorShell, """{"permission":"allow"}""", """{"permission":"deny","user_message":"why","agent_message":"why"}""", """{"permission":"ask","user_message":"why","agent_message":"why"}""")]
    [InlineData("cursor", CursorTool, """{"permission":"allow"}""", """{"permission":"deny","user_message":"why","agent_message":"why"}""", null)]
    [InlineData("cline", ClinePreToolUse, """{"cancel":false}""", """{"cancel":true,"errorMessage":"why"}""", null)]
    public void Answer_is_written_as_the_agent_reads_it(string agent, string input, string allowed, string refused, string? asked)
    {
        var format = HookFormat.Find(agent)!;
        var call = format.Read(HookFormat.Parse(input))!;
        format.Write(call, new HookAnswer(HookVerdict.Allow, "why")).ShouldBe(new HookReply(allowed));
        format.Write(call, new HookAnswer(HookVerdict.Refuse, "why")).ShouldBe(new HookReply(refused));
        format.CanAskThere(call).ShouldBe(asked is not null);
        if (asked is not null)
            format.Write(call, new HookAnswer(HookVerdict.AskThere, "why")).ShouldBe(new HookReply(asked));
    }

    [Fact]
    public void Windsurf_reads_the_exit_code_and_the_reason_from_standard_error()
    {
        var format = HookFormat.Find("windsurf")!;
        var call = format.Read(HookFormat.Parse(WindsurfCommand))!;
        format.Write(call, new HookAnswer(HookVerdict.Allow, "why")).ShouldBe(new HookReply(""));
        format.Write(call, new HookAnswer(HookVerdict.Refuse, "why")).ShouldBe(new HookReply("", 2, "why"));
    }

    [Theory]
    [InlineData("claude-code", """{"hook_event_name":"PostToolUse","tool_name":"Bash","tool_input":{}}""")]
    [InlineData("copilot", """{"sessionId":"s1","toolName":"bash","toolArgs":{},"toolResult":{"resultType":"success"}}""")]
    [InlineData("copilot", """{"sessionId":"s1","source":"new"}""")]
    [InlineData("gemini", """{"hook_event_name":"AfterTool","tool_name":"a","tool_input":{}}""")]
    [InlineData("cursor", """{"hook_event_name":"stop"}""")]
    [InlineData("cline", """{"hookName":"TaskStart"}""")]
    [InlineData("windsurf", """{"agent_action_name":"post_run_command","tool_info":{}}""")]
    public void Event_that_asks_nothing_is_no_call(string agent, string input) => HookFormat.Find(agent)!.Read(HookFormat.Parse(input)).ShouldBeNull();

    [Theory]
    [InlineData("claude-code", """{"hook_event_name":"PreToolUse","tool_input":{}}""", "tool_name")]
    [InlineData("claude-code", "[]", "hook_event_name")]
    [InlineData("cline", """{"hookName":"PreToolUse"}""", "preToolUse")]
    public void Call_in_another_form_is_an_error_that_names_the_field(string agent, string input, string field) =>
        Should.Throw<FormatException>(() => HookFormat.Find(agent)!.Read(HookFormat.Parse(input))).Message.ShouldContain(field);
}
