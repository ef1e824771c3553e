using System.Text.Json.Nodes;
using Approvals.Agents.Hooks;
using Approvals.Cli.Hooks.Settings;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Hooks;

/// <summary><c>approvals hook install</c> and <c>approvals hook check</c>.</summary>
public sealed class HookSettingsTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-hooks-");

    public static TheoryData<string> Agents => [.. HookFormat.Names];

    private string SettingsFile => Path.Combine(folder.FullName, "settings");

    public void Dispose() => folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Agents))]
    public async Task Installed_settings_pass_the_check_and_a_second_install_changes_nothing(string agent)
    {
        (await RunAsync("check", agent)).Exit.ShouldBe(1);
        var install = await RunAsync("install", agent);
        install.Exit.ShouldBe(0, install.Output + install.Error);
        var check = await RunAsync("check", agent);
        check.Exit.ShouldBe(0, check.Output);
        (await RunAsync("install", agent)).Error.ShouldContain("is unchanged");
    }

    [Theory]
    [MemberData(nameof(Agents))]
    public async Task Guide_shows_the_generated_settings_the_limits_and_the_read_only_tools(string agent)
    {
        var guide = await File.ReadAllTextAsync(Path.Combine(Built.Root, "docs/reference/agent-rules.md"));
        var settings = SupportedAgents.Of(agent);
        guide.ShouldContain($"`{settings.DefaultPath}`:\n\n```{(settings.IsExecutable ? "sh" : "json")}\n{settings.Merge(null, null)}```\n\n{string.Concat(settings.Limits.Select(limit => $"- {limit}\n"))}", Case.Sensitive);
        guide.ShouldContain($"| `{agent}` | {string.Join(", ", HookFormat.Find(agent)!.ReadOnlyTools.Select(tool => $"`{tool}`").DefaultIfEmpty("none"))} |", Case.Sensitive);
    }

    [Theory]
    [MemberData(nameof(Agents))]
    public async Task Guide_names_every_file_that_install_writes_and_the_tested_version(string agent)
    {
        var guide = await File.ReadAllTextAsync(Path.Combine(Built.Root, "docs/reference/agent-rules.md"));
        var settings = SupportedAgents.Of(agent);
        guide.ShouldContain($"| `{agent}` | {settings.Tested?.Version ?? "Not tested"}");
        guide.ShouldContain($"| `{agent}` | `{settings.ProjectPath}` |");
        if (settings.Managed is { } managed)
            guide.ShouldContain($"| `{agent}` | `{managed.File}` | `{managed.Linux}` | `{managed.MacOS}` | `{managed.Windows}` |");
        if (settings.Manifest is { } manifest)
        {
            guide.ShouldContain($"`~{Path.GetFullPath(manifest.Path, Path.GetDirectoryName(settings.DefaultPath[1..])!)}`");
            guide.ShouldContain(manifest.Content);
        }
    }

    [Fact]
    public async Task Install_repairs_the_hook_and_keeps_its_options_and_all_other_settings()
    {
        await File.WriteAllTextAsync(SettingsFile, """
            {"model":"größer","hooks":{"Stop":[{"hooks":[{"command":"say done"}]}],"PreToolUse":[{"matcher":"Bash|Edit|Write","hooks":[
              {"type":"command","command":"lint && true"},{"type":"command","command":"/opt/approvals hook claude-code --policy 'my agents' --wait 20m","timeout":600,"statusMessage":"Asking"}]}]}}
            """);
        (await RunAsync("install", "claude-code")).Exit.ShouldBe(0);
        var actual = await File.ReadAllTextAsync(SettingsFile);
        JsonNode.DeepEquals(JsonNode.Parse(actual), JsonNode.Parse("""
            {"model":"größer","hooks":{"Stop":[{"hooks":[{"command":"say done"}]}],"PreToolUse":[{"matcher":"Bash|Edit|Write","hooks":[{"type":"command","command":"lint && true"}]},
              {"hooks":[{"type":"command","command":"/opt/approvals hook claude-code --policy 'my agents' --wait 20m --skip-read-only","timeout":1260,"statusMessage":"Asking","onFailure":"block"}]}]}}
            """)).ShouldBeTrue(actual);
    }

    [Theory]
    [InlineData("gemini", "{ // A comment would be lost.\n}")]
    [InlineData("claude-code", """{"hooks":{"PreToolUse":{}}}""")]
    [InlineData("cursor", "[]")]
    [InlineData("cline", "#!/bin/sh\nexec ./other-hook\n")]
    public async Task File_that_cannot_be_merged_is_left_unchanged(string agent, string content)
    {
        await File.WriteAllTextAsync(SettingsFile, content);
        var run = await RunAsync("install", agent);
        run.Exit.ShouldBe(1);
        run.Error.ShouldContain("was not changed");
        (await File.ReadAllTextAsync(SettingsFile)).ShouldBe(content);
    }

    [Theory]
    [InlineData("claude-code", """{"hooks":{"PreToolUse":[{"matcher":"Bash|Edit|Write","hooks":[{"command":"approvals hook claude-code"}]}]}}""", "PowerShell")]
    [InlineData("claude-code", """{"hooks":{"PreToolUse":[{"hooks":[{"type":"http","url":"https://approvals.example.com/api/hooks/claude-code"}]}]}}""", "onFailure is not")]
    [InlineData("claude-code", """{"hooks":{"PreToolUse":[{"hooks":[{"command":"approvals hook claude-code","async":true}]}]}}""", "async")]
    [InlineData("claude-code", """{"hooks":{"PreToolUse":[{"hooks":[{"command":"approvals hook claude-code","if":"Bash(git *)"}]}]}}""", "not always called")]
    [InlineData("gemini", """{"hooks":{"BeforeTool":[{"matcher":"run_shell_command|write_file","hooks":[{"command":"approvals hook gemini"}]}]}}""", "replace")]
    [InlineData("gemini", """{"hooks":{"BeforeTool":[{"hooks":[{"command":"approvals hook gemini --wait 9m","timeout":600}]}]}}""", "times out before")]
    [InlineData("cursor", """{"hooks":{"beforeShellExecution":[{"command":"approvals hook cursor"}]}}""", "failClosed")]
    [InlineData("copilot", """{"hooks":{"preToolUse":[{"bash":"approvals hook copilot"}]}}""", "exit 2")]
    [InlineData("windsurf", """{"hooks":{"pre_run_command":[{"command":"approvals hook windsurf"}]}}""", "pre_write_code")]
    [InlineData("cline", "#!/bin/sh\nexec approvals hook cline\n", "cannot start")]
    public async Task Check_names_the_gap_and_install_closes_it(string agent, string content, string words)
    {
        await File.WriteAllTextAsync(SettingsFile, content);
        (await GapsAsync(agent)).ShouldContain(words);
        (await RunAsync("install", agent)).Exit.ShouldBe(0);
        (await GapsAsync(agent)).ShouldBe("[]");
    }

    [Theory]
    [InlineData("claude-code", """{"disableAllHooks":true}""", "disables hooks")]
    [InlineData("gemini", """{"hooksConfig":{"enabled":false}}""", "disables hooks")]
    [InlineData("gemini", """{"hooksConfig":{"disabled":["gate"]},"hooks":{"BeforeTool":[{"hooks":[{"name":"gate","command":"approvals hook gemini"}]}]}}""", "hooksConfig.disabled")]
    [InlineData("codex", """{"hooks":{"PreToolUse":[{"hooks":[{"command":"approvals hook codex >/dev/null || true"}]}]}}""", "hide its denial")]
    [InlineData("cline", "#!/bin/sh\napprovals hook cline --wait 9m\n", "--wait exceeds")]
    public async Task Install_reports_the_gaps_that_only_the_user_can_close(string agent, string content, string words)
    {
        await File.WriteAllTextAsync(SettingsFile, content);
        var run = await RunAsync("install", agent);
        run.Exit.ShouldBe(1);
        run.Output.ShouldContain(words);
    }

    [Theory]
    [InlineData("cline", "9m")]
    [InlineData("windsurf", "2h")]
    public async Task Install_keeps_the_hook_if_the_agent_would_not_wait_that_long(string agent, string wait)
    {
        await RunAsync("install", agent);
        var installed = await File.ReadAllTextAsync(SettingsFile);

        var run = await RunAsync(["hook", "install", agent, "--file", SettingsFile, "--wait", wait]);

        run.Exit.ShouldBe(1);
        (await File.ReadAllTextAsync(SettingsFile)).ShouldBe(installed);
    }

    [Fact]
    public async Task Check_reports_a_missing_binary()
    {
        await RunAsync("install", "codex");
        (await RunAsync(["hook", "check", "codex", "--file", SettingsFile], path: "")).Output.ShouldContain("approvals is not in PATH");
    }

    /// <summary>Copilot ignores the hooks of a project folder that is not trusted.</summary>
    [Fact]
    public async Task Copilot_hook_is_installed_in_the_home_folder()
    {
        (await RunAsync(["hook", "install", "copilot"])).Exit.ShouldBe(0);
        File.Exists(Path.Combine(folder.FullName, ".copilot/hooks/approvals.json")).ShouldBeTrue();
    }

    [Fact]
    public async Task Cline_script_denies_the_call_if_the_binary_is_missing()
    {
        await RunAsync("install", "cline");
        var run = await Shell.RunAsync("""PATH=/nonexistent "$SCRIPT" """, ("SCRIPT", SettingsFile));
        JsonNode.Parse(run.Output)!["cancel"]!.GetValue<bool>().ShouldBeTrue();
    }

    [Fact]
    public async Task Policy_may_have_the_name_of_a_subcommand() =>
        (await Run.Async(new FakeService(), """{"hook_event_name":"Stop"}""", CancellationToken.None, "hook", "claude-code", "--policy", "check")).Output.Trim().ShouldBe("{}");

    private async Task<string> GapsAsync(string agent) => JsonNode.Parse((await RunAsync(["hook", "check", agent, "--file", SettingsFile, "-o", "json"])).Output)!["gaps"]!.ToJsonString();

    private Task<Run> RunAsync(string verb, string agent) => RunAsync(["hook", verb, agent, "--file", SettingsFile]);

    private async Task<Run> RunAsync(string[] args, string? path = null)
    {
        await using var output = new StringWriter();
        await using var error = new StringWriter();
        var environment = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["HOME"] = folder.FullName,
            ["PATH"] = path ?? Built.ToolFolder,
            ["APPROVALS_TOKEN"] = "ak_key",
        };
        var service = new FakeService().On("GET /api/me", """{"principal":"service:agent","roles":["requester"],"groups":[]}""");
        var exit = await new CommandLine(output, error, environment.GetValueOrDefault, () => service).RunAsync(args);
        return new Run(exit, output.ToString(), error.ToString());
    }
}
