using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class ArgoConsumer : Consumer
{
    public override string Name => "Argo sample";

    public override bool TakesConcurrency => false;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["samples/argo"];

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var workflow = await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "samples/argo/workflow.yaml"), trial.Stopping);
        var file = Path.Combine(trial.Folder, "workflow.yaml");
        var marking = workflow.Replace("echo deploying", "touch \"$MARKER\"", StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, marking, trial.Stopping);
        var engine = Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Engines/argo_engine.py");
        return await trial.RunAsync(Sample.Python, [engine, file, trial.Name]);
    }

    public override bool IsRefusal(Ending ending) =>
        ending.ExitCode == 1
        && (ending.Says("response code: 403") || ending.Says("response code: 410") || ending.Says("Nothing was deployed."));
}
