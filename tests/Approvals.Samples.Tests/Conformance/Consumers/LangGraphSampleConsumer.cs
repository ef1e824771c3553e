using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class LangGraphSampleConsumer : Consumer
{
    public override string Name => "LangGraph sample";

    public override bool TakesConcurrency => false;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["samples/langgraph"];

    public override bool WaitsOutOutages => true;

    public override Task StartAsync() => TypeScriptPackage.SamplesCompiledAsync();

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var ending = await trial.RunAsync("node", ["../clients/typescript/obj/compiled/langgraph/approve.js"]);
        return await PrintedAction.MarkAsync(trial, ending, "refunded 120 EUR");
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 0 && ending.Says("not refunded: ");
}
