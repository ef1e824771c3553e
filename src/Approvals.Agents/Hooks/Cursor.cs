using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Agents.Hooks;

/// <summary>Cursor: <c>beforeShellExecution</c>, <c>beforeMCPExecution</c> and <c>preToolUse</c>.</summary>
internal sealed class Cursor : HookFormat
{
    private const string BeforeShell = "beforeShellExecution";
    private const string BeforeMcp = "beforeMCPExecution";
    private const string BeforeTool = "preToolUse";

    public override IReadOnlyList<string> ReadOnlyTools => ["Read", "Grep", "Glob"];

    /// <remarks>With <c>failClosed</c>, an output without a permission can count as a failure.</remarks>
    public override HookReply Skip => new("""{"permission":"allow"}""");

    public override HookCall? Read(JsonElement input)
    {
        var call = RequiredText(input, "hook_event_name") switch
        {
            BeforeShell => new HookCall(BeforeShell, "Shell", Object(KeyValuePair.Create("command", Required(input, "command")))),
            // A server is named by its address, or by the command that starts it.
            BeforeMcp => new HookCall(BeforeMcp, RequiredText(input, "tool_name"), Arguments(Required(input, "tool_input"))) { Server = Text(input, "url") ?? Text(input, "command") },
            BeforeTool => new HookCall(BeforeTool, RequiredText(input, "tool_name"), Required(input, "tool_input")) { Id = Text(input, "tool_use_id") },
            var other => NoCall(input, other, "afterShellExecution", "afterMCPExecution", "postToolUse", "postToolUseFailure"),
        };
        // Cursor sends an empty cwd for a command that runs in the folder of the workspace.
        var folder = Text(input, "cwd") is { Length: > 0 } cwd ? cwd : OnlyRoot(input, "workspace_roots");
        return call is null ? null : call with { Session = Text(input, "conversation_id"), Folder = folder, Sandbox = Flag(input, "sandbox") };
    }

    public override bool IsReadOnly(HookCall call) => call.Event == BeforeTool && base.IsReadOnly(call);

    /// <remarks>Before other tools than these two Cursor reads the answer "ask" and does not ask.</remarks>
    public override bool CanAskThere(HookCall call) => call.Event != BeforeTool;

    public override HookReply Write(HookCall call, HookAnswer answer) => new(Write(answer.Verdict == HookVerdict.Allow
        ? WithComment(new JsonObject { ["permission"] = "allow" }, "agent_message", answer)
        : new JsonObject { ["permission"] = DecisionOf(answer), ["user_message"] = answer.Reason, ["agent_message"] = answer.Reason }));
}
