using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Agents.Hooks;

/// <summary>GitHub Copilot: <c>preToolUse</c> in the CLI and the cloud agent, as a command and over HTTP, and <c>PreToolUse</c> in VS Code.</summary>
internal sealed class Copilot : HookFormat
{
    private const string CliEvent = "preToolUse";

    public override IReadOnlyList<string> ReadOnlyTools => ["view", "glob", "grep", "rg", "report_intent", "ask_user", "read_file", "list_dir", "file_search", "grep_search"];

    /// <remarks>The payload of the CLI does not name its event, but only this event has arguments and no result.</remarks>
    public override HookCall? Read(JsonElement input)
    {
        if (Text(input, "hook_event_name") is { } name)
        {
            return name != PreToolUse
                ? NoCall(input, name, "PostToolUse", "PostToolUseFailure")
                : new HookCall(PreToolUse, RequiredText(input, "tool_name"), Arguments(Required(input, "tool_input"))) { Session = Text(input, "session_id"), Folder = Text(input, "cwd") };
        }

        if (Text(input, "toolName") is not { } tool)
            return NoCall(input, eventName: null);
        return input.TryGetProperty("toolResult", out _) || input.TryGetProperty("error", out _)
            ? null
            : new HookCall(CliEvent, tool, Arguments(Required(input, "toolArgs"))) { Session = Text(input, "sessionId"), Folder = Text(input, "cwd") };
    }

    public override bool CanAskThere(HookCall call) => true;

    public override bool Sends(string? eventName) => eventName != PermissionRequest;

    /// <remarks>The CLI can send the payload of VS Code too, so the answer to that payload has the decision in both places.</remarks>
    public override HookReply Write(HookCall call, HookAnswer answer)
    {
        var output = WithComment(new JsonObject { ["permissionDecision"] = DecisionOf(answer), ["permissionDecisionReason"] = answer.Reason }, "additionalContext", answer);
        if (call.Event != CliEvent)
            output["hookSpecificOutput"] = PreToolUseOutput(answer);
        return new HookReply(Write(output));
    }

    /// <remarks>VS Code ignores an output that is not a single JSON document, and then runs the tool.</remarks>
    public override string? Progress(JsonElement input, string text) =>
        Text(input, "hook_event_name") is null ? Write(new JsonObject { ["type"] = "progress", ["message"] = text, ["temporary"] = true }) : null;
}
