using System.Text.Json.Nodes;

namespace Approvals.Cli.Hooks.Settings;

/// <summary>The settings of each agent. A test compares docs/agent-hooks.md with them.</summary>
internal static class SupportedAgents
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static IReadOnlyList<AgentSettings> All { get; } =
    [
        new JsonSettings("claude-code", ".claude/settings.json", new HookEvent("PreToolUse", "Bash", "PowerShell", "Edit", "Write", "NotebookEdit", "WebFetch", "mcp__server__tool"))
        {
            HasGroups = true,
            AcceptsHttp = true,
            Timeout = ("timeout", Second),
            FailClosed = ("onFailure", "block"),
            Limits =
            [
                "Claude Code runs no hooks with `--bare`, or if another settings file sets `disableAllHooks`.",
                "A version of Claude Code without `onFailure` runs the tool if the hook cannot start, crashes or times out.",
            ],
        },
        new JsonSettings("codex", "~/.codex/hooks.json", new HookEvent("PreToolUse", "Bash", "apply_patch", "mcp__server__tool"))
        {
            HomeVariable = "CODEX_HOME",
            HasGroups = true,
            Timeout = ("timeout", Second),
            FailClosed = ("onFailure", "block"),
            Limits =
            [
                "Codex skips a new or changed hook until you trust it with `/hooks`.",
                "A version of Codex without `onFailure` runs the tool if the hook cannot start, crashes or times out.",
            ],
        },
        // In the home folder, because "copilot -p" ignores the hooks of a project folder that is not trusted.
        new JsonSettings("copilot", "~/.copilot/hooks/approvals.json", new HookEvent("preToolUse", "bash", "powershell", "create", "edit", "web_fetch"))
        {
            HomeVariable = "COPILOT_HOME",
            HasVersion = true,
            CommandMembers = ["bash", "powershell"],
            Timeout = ("timeoutSec", Second),
            NeedsExitCode = true,
            Limits =
            [
                "Copilot runs the tool if the hook is still running at `timeoutSec`.",
                "`copilot -p` ignores hooks in `.github/hooks` unless the folder is trusted.",
                "Copilot runs no hooks if another settings file sets `disableAllHooks`.",
            ],
        },
        // Only the first two events report the sandbox and the MCP server, so preToolUse leaves those calls to them.
        new JsonSettings(
            "cursor", ".cursor/hooks.json", new HookEvent("beforeShellExecution"), new HookEvent("beforeMCPExecution"), new HookEvent("preToolUse", "Write", "Delete", "Task") { Matcher = "^(?!Shell$|MCP:).*" })
        {
            HasVersion = true,
            HasType = false,
            Timeout = ("timeout", Second),
            FailClosed = ("failClosed", true),
            Limits = ["Cursor runs project hooks only in a trusted workspace."],
        },
        new JsonSettings("gemini", ".gemini/settings.json", new HookEvent("BeforeTool", "run_shell_command", "write_file", "replace", "web_fetch", "mcp_server_tool"))
        {
            HasGroups = true,
            Timeout = ("timeout", TimeSpan.FromMilliseconds(1)),
            Limits =
            [
                "Gemini CLI runs the tool if the hook is still running at `timeout`, or is killed before it prints anything.",
                "Gemini CLI runs no hooks in a folder that is not trusted, or if another settings file disables them in `hooksConfig`.",
            ],
        },
        new ClineSettings
        {
            Limits =
            [
                "Cline runs the tool if the script itself is killed or times out. The limit is 120 s in the CLI and 30 s in the editor extension.",
                "The editor extension runs the script only if hooks are enabled in its settings.",
            ],
        },
        new JsonSettings("windsurf", ".windsurf/hooks.json", new HookEvent("pre_run_command"), new HookEvent("pre_write_code"), new HookEvent("pre_mcp_tool_use"))
        {
            HasType = false,
            NeedsExitCode = true,
            Extras = new JsonObject { ["show_output"] = true },
            Limits = ["Windsurf calls hooks only for commands, file access and MCP tools. Its other tools run without approval."],
        },
    ];

    public static AgentSettings Of(string agent) => All.Single(settings => settings.Agent == agent);
}
