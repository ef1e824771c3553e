using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class RequestWaitConsumer : Consumer
{
    public override string Name => "approvals request --wait";

    public override bool Collects => false;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override bool WaitsOutOutages => true;

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunBeforeActionAsync(TestedPrograms.Cli, "request", "--title", trial.Name, "--wait");

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
