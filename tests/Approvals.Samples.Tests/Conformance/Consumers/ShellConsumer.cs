namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class ShellConsumer : Consumer
{
    public override string Name => "Shell sample";

    public override bool Resumes => true;

    public override IReadOnlyList<string> Covers => ["samples/shell"];

    public override bool WaitsOutOutages => true;

    /// <summary>Whether <c>approved.sh</c> refused to run its command.</summary>
    public static bool ScriptRefused(Ending ending) => ending.ExitCode is 10 or 12 or 14;

    public override Task<Ending> RunAsync(Trial trial) => trial.RunAsync(
        "sh", ["shell/approved.sh", trial.Name, "sh", trial.Script], ("APPROVAL_RUN_KEY", trial.Name), ("APPROVAL_FILES", trial.Script));

    public override bool IsRefusal(Ending ending) => ScriptRefused(ending);
}
