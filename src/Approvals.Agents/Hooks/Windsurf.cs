using System.Text.Json;

namespace Approvals.Agents.Hooks;

/// <summary>Windsurf: the hooks of Cascade that run before an action. It looks only at the exit code, and at standard error.</summary>
internal sealed class Windsurf : HookFormat
{
    public override bool ReadsOutput => false;

    public override HookCall? Read(JsonElement input)
    {
        var action = RequiredText(input, "agent_action_name");
        if (action is not ("pre_run_command" or "pre_mcp_tool_use" or "pre_write_code" or "pre_read_code"))
            return action.StartsWith("post_", StringComparison.Ordinal) ? null : NoCall(input, action, "pre_user_prompt");
        var info = Required(input, "tool_info");
        var call = action switch
        {
            "pre_run_command" => new HookCall(action, "run_command", Object(KeyValuePair.Create("command", Required(info, "command_line")))) { Folder = Text(info, "cwd") },
            "pre_mcp_tool_use" => new HookCall(action, RequiredText(info, "mcp_tool_name"), Required(info, "mcp_tool_arguments")) { Server = Text(info, "mcp_server_name") },
            _ => new HookCall(action, action["pre_".Length..], info),
        };
        return call with { Session = Text(input, "trajectory_id") };
    }

    public override bool CanAskThere(HookCall call) => false;

    public override HookReply Write(HookCall call, HookAnswer answer) => answer.Verdict == HookVerdict.Allow ? new HookReply(answer.Comment ?? "") : new HookReply("", HookReply.Blocked, answer.Reason);
}
