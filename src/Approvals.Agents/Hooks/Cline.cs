using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Agents.Hooks;

/// <summary>Cline: <c>PreToolUse</c> in the editor extension, and <c>tool_call</c> in the CLI.</summary>
internal sealed class Cline : HookFormat
{
    private const string CliEvent = "tool_call";

    public override IReadOnlyList<string> ReadOnlyTools =>
        ["read_files", "search_codebase", "ask_question", "submit_and_exit", "read_file", "list_files", "search_files", "list_code_definition_names"];

    /// <remarks>The CLI runs the tool after 120 s, which include the time that this process needs to start.</remarks>
    public override TimeSpan PatienceFor(JsonElement input) => Text(input, "hookName") == CliEvent ? TimeSpan.FromSeconds(110) : Patience;

    public override HookCall? Read(JsonElement input)
    {
        var name = RequiredText(input, "hookName");
        var call = name switch
        {
            PreToolUse => CallIn(Required(input, "preToolUse"), "toolName", "parameters"),
            // The CLI also sends preToolUse, but with every argument converted to a string.
            CliEvent => CallIn(Required(input, CliEvent), "name", "input"),
            _ => NoCall(input, name, "PostToolUse", "tool_result"),
        };
        return call is null ? null : call with { Session = Text(input, "taskId"), Folder = OnlyRoot(input, "workspaceRoots") };

        HookCall CallIn(JsonElement member, string tool, string arguments) => new(name, RequiredText(member, tool), Required(member, arguments));
    }

    public override bool CanAskThere(HookCall call) => false;

    public override HookReply Write(HookCall call, HookAnswer answer) => new(Write(answer.Verdict == HookVerdict.Allow
        ? WithComment(new JsonObject { ["cancel"] = false }, "contextModification", answer)
        : new JsonObject { ["cancel"] = true, ["errorMessage"] = answer.Reason }));
}
