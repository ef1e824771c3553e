using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class TypeScriptSampleConsumer : Consumer
{
    public override string Name => "TypeScript sample";

    public override bool Resumes => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["samples/typescript"];

    public override bool WaitsOutOutages => true;

    public override Task StartAsync() => TypeScriptPackage.SamplesCompiledAsync();

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var ending = await trial.RunAsync("node", ["../clients/typescript/obj/compiled/typescript/deploy.js"]);
        return await PrintedAction.MarkAsync(trial, ending, "deploying 4711");
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
