using System.Text.Json;
using Approvals.Samples.Tests.Agents;

namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary><c>approvals hook</c>. The test takes the agent's place, and runs the tool unless the hook denies the call.</summary>
internal sealed class HookCommandConsumer : Consumer
{
    public override string Name => "Coding agent hook (command)";

    public override bool WaitsOutOutages => true;

    /// <summary>The input that Claude Code sends before it runs a shell command.</summary>
    public static string CallOf(string command) => JsonSerializer.Serialize(new
    {
        hook_event_name = "PreToolUse",
        tool_name = "Bash",
        tool_input = new { command },
        tool_use_id = "toolu_1",
    });

    public static bool Denies(Ending ending) => ending.ExitCode == 0 && ending.Says("\"permissionDecision\":\"deny\"");

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var script = """exec dotnet "$TOOL" hook claude-code <<< "$CALL" """;
        var ending = await trial.RunAsync("bash", ["-c", script], ("TOOL", Tool.Assembly), ("CALL", CallOf(trial.Name)));
        if (!Denies(ending))
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return ending;
    }

    public override bool IsRefusal(Ending ending) => Denies(ending);
}
