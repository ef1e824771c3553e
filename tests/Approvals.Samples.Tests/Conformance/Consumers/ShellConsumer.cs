namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class ShellConsumer : Consumer
{
    public override string Name => "Shell sample";

    public override IReadOnlyList<string> Covers => ["samples/shell"];

    public override bool WaitsOutOutages => true;

    /// <summary>Whether <c>approved.sh</c> refused to run its command.</summary>
    public static bool ScriptRefused(Ending ending) => ending.ExitCode is 10 or 12 or 14;

    public override Task<Ending> RunAsync(Trial trial) => trial.RunAsync("sh", ["shell/approved.sh", trial.Name, "touch", trial.Marker]);

    public override bool IsRefusal(Ending ending) => ScriptRefused(ending);
}
