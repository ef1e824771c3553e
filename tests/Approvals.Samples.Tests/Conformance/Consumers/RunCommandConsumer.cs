using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class RunCommandConsumer : Consumer
{
    public override string Name => "approvals run";

    public override bool Resumes => true;

    public override IReadOnlyList<string> Covers => ["samples/shell"];

    public override bool WaitsOutOutages => true;

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync(TestedPrograms.Cli, ["run", "--idempotency-key", trial.Name, "--", "sh", trial.Script]);

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
