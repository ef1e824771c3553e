using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class PythonAskConsumer : Consumer
{
    public override string Name => "Python gate.ask";

    public override bool Resumes => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override IReadOnlyList<string> Covers => ["approvals"];

    public override bool WaitsForSiblings => true;

    public override bool WaitsOutOutages => true;

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync(Sample.Python, ["../clients/python/tests/conformance.py", "ask"], ("PYTHONPATH", "../clients/python/src"));

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
