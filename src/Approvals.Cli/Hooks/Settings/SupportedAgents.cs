using System.Text.Json.Nodes;
using static Approvals.Cli.Hooks.Settings.SettingsSchema;

namespace Approvals.Cli.Hooks.Settings;

/// <summary>The settings of each agent. A test compares docs/reference/agent-rules.md with them.</summary>
internal static class SupportedAgents
{
    private const string PluginManifest = """
        {
          "name": "approvals",
          "version": "1.0.0",
          "description": "Requires approval before a tool runs."
        }

        """;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static IReadOnlyList<AgentSettings> WithJson { get; } =
    [
        // A plugin, because Claude Code ignores a whole settings file if any value in it is invalid.
        new JsonSettings(
            "claude-code",
            "~/.claude/skills/approvals/hooks/hooks.json",
            new HookEvent("PreToolUse", "Bash", "PowerShell", "Edit", "Write", "NotebookEdit", "WebFetch", "mcp__server__tool"))
        {
            Manifest = ("../.claude-plugin/plugin.json", PluginManifest),
            HomeVariable = ("CLAUDE_CONFIG_DIR", "~/.claude"),
            ProjectPath = ".claude/settings.json",
            OtherPaths =
            [
                "~/.claude/settings.json", "~/.claude/skills/*/hooks/hooks.json",
                ".claude/settings.local.json", ".claude/skills/*/hooks/hooks.json",
            ],
            RewritingEvents = ["PreToolUse", "PermissionRequest"],
            Schema = new SettingsSchema
            {
                AllowsByteOrderMark = true,
                // Only the common settings. "claude doctor" knows all of them.
                Members =
                [
                    ("cleanupPeriodDays", WholeNumber), ("model", Text), ("apiKeyHelper", Text), ("permissions", Map), ("env", Map),
                    ("statusLine", Map), ("enabledPlugins", Map), ("includeCoAuthoredBy", Flag), ("disableAllHooks", Flag),
                ],
                HandlerMembers = [("timeout", Number), ("async", Flag), ("statusMessage", Text)],
            },
            HasCallIds = true,
            HasGroups = true,
            AcceptsHttp = true,
            Tested = ("claude", "2.1.358"),
            Managed = new ManagedLocation(
                "/etc/claude-code", "/Library/Application Support/ClaudeCode", @"C:\Program Files\ClaudeCode",
                "managed-settings.d/approvals.json")
            {
                OtherFiles = ["managed-settings.json", "managed-settings.d/*.json"],
                Covers = ["Claude Code skips the hook with `--restricted`, or if `--setting-sources` omits the hook's settings."],
                Switch = ("disableSkillShellExecution", "The shell commands inside a skill or slash command run without approval."),
                Precedence = "By default, Claude Code uses only the first source of managed settings that it finds: "
                    + "the claude.ai admin console, then MDM, then files.",
            },
            Timeout = ("timeout", Second),
            FailClosed = ("onFailure", "block"),
            Limits =
            [
                "Claude Code skips the hook with `--bare` or `--safe-mode`, or if other settings disable hooks or the plugin.",
                "A version of Claude Code without `onFailure` runs the tool if the hook cannot start, crashes or times out.",
            ],
        },
        new JsonSettings("codex", "~/.codex/hooks.json", new HookEvent("PreToolUse", "Bash", "apply_patch", "mcp__server__tool"))
        {
            HomeVariable = ("CODEX_HOME", "~/.codex"),
            ProjectPath = ".codex/hooks.json",
            Tested = ("codex", "0.177.3"),
            Managed = new ManagedLocation("/etc/codex", "/etc/codex", @"C:\ProgramData\OpenAI\Codex", "hooks.json"),
            LastStep = "Codex skips the hook until you trust it. Start Codex, and trust the hook with /hooks.",
            FindsProjectRoot = true,
            RewritingEvents = ["PreToolUse"],
            Schema = new SettingsSchema
            {
                Members = [("description", Text)],
                IsClosed = true,
                ValidatesAllEvents = true,
                HandlerMembers = [("timeout", WholeNumber), ("async", Flag)],
            },
            HasCallIds = true,
            HasGroups = true,
            Timeout = ("timeout", Second),
            FailClosed = ("onFailure", "block"),
            Limits =
            [
                "Codex skips a new or changed hook until you trust it with `/hooks`.",
                "Codex sends input to a running program with `write_stdin`, which does not reach the hook.",
                "A version of Codex without `onFailure` runs the tool if the hook cannot start, crashes or times out.",
            ],
        },
        new JsonSettings("copilot", "~/.copilot/hooks/approvals.json", new HookEvent("preToolUse", "bash", "powershell", "create", "edit", "web_fetch"))
        {
            HomeVariable = ("COPILOT_HOME", "~/.copilot"),
            ProjectPath = ".github/hooks/approvals.json",
            Tested = ("copilot", "1.0.102"),
            Managed = new ManagedLocation(
                "/etc/github-copilot", "/etc/github-copilot", @"C:\ProgramData\GitHub\Copilot", "policy.d/approvals.json")
            {
                OtherFiles = ["policy.d/*.json"],
            },
            FindsProjectRoot = true,
            OtherPaths =
            [
                "~/.copilot/hooks/*.json", "~/.copilot/settings.json", "~/.copilot/config.json",
                ".github/hooks/*.json", ".github/copilot/settings*.json", ".claude/settings.json", ".claude/settings.local.json",
            ],
            RewritingEvents = ["preToolUse", "PreToolUse"],
            Schema = new SettingsSchema
            {
                Members = [("version", One)],
                ValidatesAllEvents = true,
                HandlerMembers = [("timeoutSec", Number), ("matcher", Text)],
            },
            HasWildcardMatchers = false,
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
            "cursor",
            "~/.cursor/hooks.json",
            new HookEvent("beforeShellExecution"),
            new HookEvent("beforeMCPExecution"),
            new HookEvent("preToolUse", "Write", "Delete", "Task") { Matcher = "^(?!Shell$|MCP:).*" })
        {
            ProjectPath = ".cursor/hooks.json",
            Managed = new ManagedLocation("/etc/cursor", "/Library/Application Support/Cursor", @"C:\ProgramData\Cursor", "hooks.json"),
            RewritingEvents = ["preToolUse"],
            Schema = new SettingsSchema { HandlerMembers = [("timeout", Number)] },
            HasVersion = true,
            HasType = false,
            Timeout = ("timeout", Second),
            FailClosed = ("failClosed", true),
            Limits = ["Cursor runs project hooks only in a trusted workspace."],
        },
        // An extension, because Gemini CLI skips the hooks of all settings files in a folder that is not trusted.
        new JsonSettings(
            "gemini",
            "~/.gemini/extensions/approvals/hooks/hooks.json",
            new HookEvent("BeforeTool", "run_shell_command", "write_file", "replace", "web_fetch", "mcp_server_tool"))
        {
            Manifest = ("../gemini-extension.json", PluginManifest),
            HomeVariable = ("GEMINI_CLI_HOME", "~"),
            ProjectPath = ".gemini/settings.json",
            Tested = ("gemini", "0.72.0"),
            Managed = new ManagedLocation(
                "/etc/gemini-cli", "/Library/Application Support/GeminiCli", @"C:\ProgramData\gemini-cli", "settings.json"),
            OtherPaths = ["~/.gemini/settings.json", "~/.gemini/extensions/*/hooks/hooks.json"],
            RewritingEvents = ["BeforeTool"],
            Schema = new SettingsSchema { AllowsComments = true, HandlerMembers = [("timeout", Number)] },
            HasGroups = true,
            Timeout = ("timeout", TimeSpan.FromMilliseconds(1)),
            Limits =
            [
                "Gemini CLI runs the tool if the hook is still running at `timeout`, or is killed before it prints anything.",
                "Gemini CLI skips the hook if `--extensions` omits `approvals`, or if other settings disable hooks or the extension.",
                "Gemini CLI ignores hooks in `settings.json` unless the folder is trusted.",
            ],
        },
        new JsonSettings(
            "windsurf",
            "~/.codeium/windsurf/hooks.json",
            new HookEvent("pre_run_command"),
            new HookEvent("pre_write_code"),
            new HookEvent("pre_mcp_tool_use"))
        {
            ProjectPath = ".windsurf/hooks.json",
            RivalPath = ".devin/hooks.json",
            OtherPaths = [".devin/hooks.json"],
            Managed = new ManagedLocation(
                "/etc/windsurf", "/Library/Application Support/Windsurf", @"C:\ProgramData\Windsurf", "hooks.json"),
            CommandMembers = ["command", "powershell"],
            HasType = false,
            NeedsExitCode = true,
            Extras = new JsonObject { ["show_output"] = true },
            Limits =
            [
                "The hook covers only the legacy Cascade agent. Devin Local, the default agent in new tabs, runs tools without this hook.",
                "Cascade calls hooks only for commands, file access and MCP tools. Its other tools run without approval.",
            ],
        },
    ];

    public static AgentSettings Of(string agent, Platform platform = Platform.Linux) =>
        agent == "cline" ? Cline(platform == Platform.Windows) : WithJson.Single(settings => settings.Agent == agent);

    private static ClineSettings Cline(bool isPowerShell) => new(isPowerShell)
    {
        ProjectPath = ".clinerules/hooks/" + ClineSettings.ScriptName(isPowerShell),
        FindsProjectRoot = true,
        OtherPaths =
        [
            "~/Documents/Cline/Hooks/PreToolUse*", "~/.cline/hooks/PreToolUse*",
            ".clinerules/hooks/PreToolUse*", ".cline/hooks/PreToolUse*",
        ],
        Tested = ("cline", "3.0.76"),
        Limits =
        [
            "Cline runs the tool if the script itself is killed or times out. The limit is 120 s in the CLI and 30 s in the editor extension.",
            "The editor extension runs the script only if hooks are enabled in its settings.",
        ],
    };
}
