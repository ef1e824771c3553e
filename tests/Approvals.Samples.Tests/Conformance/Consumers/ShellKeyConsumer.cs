namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class ShellKeyConsumer : Consumer
{
    public override string Name => "Shell sample with APPROVAL_KEY";

    public override bool Replays => true;

    public override bool IsSystemTier => true;

    public override bool WaitsOutOutages => true;

    public override Task<Ending> RunAsync(Trial trial) => trial.RunAsync(
        "sh", ["shell/approved.sh", trial.Name, "sh", trial.Script], ("APPROVAL_KEY", trial.Name), ("APPROVAL_FILES", trial.Script));

    public override bool IsRefusal(Ending ending) => ShellConsumer.ScriptRefused(ending);
}
