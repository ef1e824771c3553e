using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class PythonSampleConsumer : Consumer
{
    private static readonly string[] Refusals = ["Rejected: ", "Cancelled: ", "The approval of ", "A newer request"];

    public override string Name => "Python sample";

    public override bool Resumes => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["samples/python"];

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var ending = await trial.RunAsync(Sample.Python, ["python/refund.py", "Bob", "12.50"]);
        return await PrintedAction.MarkAsync(trial, ending, "refunded 12.50");
    }

    public override bool IsRefusal(Ending ending) =>
        ending.ExitCode == 1 && !ending.Says("Traceback") && Refusals.Any(ending.Says);
}
