using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class RequestKeyConsumer : Consumer
{
    public override string Name => "approvals request --wait with a key";

    public override bool Replays => true;

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunBeforeActionAsync(TestedPrograms.Cli, "request", "--title", trial.Name, "--idempotency-key", trial.Name, "--wait");

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
