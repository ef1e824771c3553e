using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class PythonSingleFileKeyConsumer : Consumer
{
    public override string Name => "Python single-file client with APPROVAL_KEY";

    public override bool Replays => true;

    public override bool IsSystemTier => true;

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunBeforeActionAsync("env", "APPROVAL_KEY=" + trial.Name, Sample.Python, "python/approvals.py", "Deploy");

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 12 or 14;
}
