using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class PythonSingleFileConsumer : Consumer
{
    public override string Name => "Python single-file client";

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override IReadOnlyList<string> Covers => ["samples/python"];

    public override bool IsSystemTier => true;

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunBeforeActionAsync(Sample.Python, "python/approvals.py", "Deploy");

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 12 or 14;
}
