using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary><c>approvals hook</c>. The test takes the agent's place, and runs the tool unless the hook denies the call.</summary>
internal sealed class HookCommandConsumer : Consumer
{
    /// <summary>Claude Code does not run the tool after this exit code.</summary>
    private const int BlockingError = 2;

    public override string Name => "Coding agent hook (command)";

    public override bool TakesConcurrency => false;

    /// <summary>The call's ID names the step, so a second hook for that call finds the decision. Another call asks again.</summary>
    public override bool Collects => false;

    public override bool ChangesOnRestart => true;

    public override bool WaitsOutOutages => true;

    /// <summary>The input that Claude Code sends before it runs a shell command.</summary>
    public static string CallOf(string command, string callId = "toolu_1") => JsonSerializer.Serialize(new
    {
        hook_event_name = "PreToolUse",
        tool_name = "Bash",
        tool_input = new { command },
        tool_use_id = callId,
    });

    public static bool Denies(Ending ending) => ending.ExitCode == 0 && ending.Says("\"permissionDecision\":\"deny\"");

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var script = """exec "$TOOL" hook claude-code <<< "$CALL" """;
        // An agent that repeats a call gives it another ID.
        var call = CallOf(trial.Name + trial.Change, $"toolu_{trial.Attempt}");
        var ending = await trial.RunAsync("bash", ["-c", script], ("TOOL", TestedPrograms.Cli), ("CALL", call));
        if (!Denies(ending) && ending.ExitCode != BlockingError)
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return ending;
    }

    public override bool IsRefusal(Ending ending) => Denies(ending);
}
