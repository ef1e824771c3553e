using System.Text.Json.Nodes;
using Approvals.Cli.Hooks.Settings;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Hooks;

/// <summary>The hooks for Windows under a real PowerShell, started as the agents start them, against the real server.</summary>
[Trait("Tier", "Release")]
public sealed class RealPowerShellTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string PowerShell = """
        cache=${XDG_CACHE_HOME:-$HOME/.cache}; HOME=$SCRATCH; export POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off
        pwsh() { PATH=$FOUND "$cache/approvals/pwsh/bin/pwsh" -NoProfile -NonInteractive -ExecutionPolicy Bypass "$@" <<<"$CALL"; }
        """;

    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);

    private readonly ScratchProject scratch = new() { Platform = Platform.Windows };

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("approve", false)]
    [InlineData("reject", true)]
    [InlineData(null, true)]
    public async Task Cline_runs_the_tool_only_after_an_approval(string? verdict, bool cancels)
    {
        var script = await scratch.InstallAsync("cline");
        const string Call = """{"hookName":"PreToolUse","preToolUse":{"toolName":"run","parameters":{"command":"rm größe-日本"}}}""";

        var run = await DecideAsync($"pwsh -File '{script.Path}'", Call, verdict);

        ((bool)JsonNode.Parse(run.Output)!["cancel"]!).ShouldBe(cancels, run.Error);
    }

    [Theory]
    [InlineData("approve", 0)]
    [InlineData("reject", 2)]
    [InlineData(null, 2)]
    public async Task Windsurf_gets_the_blocking_exit_code_unless_the_call_is_approved(string? verdict, int exit)
    {
        var command = JsonNode.Parse((await scratch.InstallAsync("windsurf")).Content)!["hooks"]!["pre_run_command"]![0]!["powershell"];
        const string Call = """{"agent_action_name":"pre_run_command","tool_info":{"command_line":"rm größe-日本"}}""";

        var run = await DecideAsync($"pwsh -Command '{command}'", Call, verdict);

        run.Exit.ShouldBe(exit, run.Error);
    }

    /// <param name="verdict">Null to run the hook without the CLI in PATH.</param>
    private async Task<Run> DecideAsync(string command, string call, string? verdict)
    {
        using var shell = new Shell(
            $"{PowerShell}\n{command}",
            ("CALL", call), ("SCRATCH", scratch.PathOf("home")), ("FOUND", verdict is null ? "/usr/bin" : $"{Built.ToolFolder}:/usr/bin"),
            ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Tokens.Create("agent", ["requester"], [])));
        if (verdict is null)
            return await shell.EndAsync();
        JsonNode? request = null;
        await Eventually.Async(async () =>
        {
            var pending = await Run.Async(service, Ann, ["list", "-o", "json"]);
            request = JsonNode.Parse(pending.Output)!["items"]!.AsArray().FirstOrDefault();
            return request is not null;
        });
        ((string?)request!["title"]).ShouldEndWith("rm größe-日本");
        string[] reason = verdict == "reject" ? ["--reason", "No."] : [];
        (await Run.Async(service, Ann, [verdict, (string)request["id"]!, .. reason])).Exit.ShouldBe(0);
        return await shell.EndAsync();
    }
}
