using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Agents.Hooks;

/// <summary>Gemini CLI: <c>BeforeTool</c>.</summary>
internal sealed class Gemini : HookFormat
{
    public override TimeSpan Patience => TimeSpan.FromMinutes(1);

    public override IReadOnlyList<string> ReadOnlyTools => ["read_file", "read_many_files", "list_directory", "glob", "grep_search", "write_todos", "update_topic", "ask_user"];

    public override HookCall? Read(JsonElement input)
    {
        var name = RequiredText(input, "hook_event_name");
        return name != "BeforeTool" ? NoCall(input, name, "AfterTool") : new HookCall(name, RequiredText(input, "tool_name"), Required(input, "tool_input"))
        {
            Session = Text(input, "session_id"),
            Folder = Text(input, "cwd"),
            Server = Text(Member(input, "mcp_context"), "server_name"),
        };
    }

    public override bool CanAskThere(HookCall call) => false;

    public override HookReply Write(HookCall call, HookAnswer answer) => new(Write(answer.Verdict == HookVerdict.Allow
        ? WithComment(new JsonObject { ["decision"] = "allow" }, "systemMessage", answer)
        : new JsonObject { ["decision"] = "deny", ["reason"] = answer.Reason }));
}
