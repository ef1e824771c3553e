using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class OpenAiAgentsSampleConsumer : Consumer
{
    public override string Name => "OpenAI Agents sample";

    public override bool TakesConcurrency => false;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["samples/openai-agents"];

    public override bool WaitsOutOutages => true;

    public override Task StartAsync() => TypeScriptPackage.SamplesCompiledAsync();

    public override async Task<Ending> RunAsync(Trial trial)
    {
        await using var model = await FakeModel.StartAsync(120);
        var ending = await trial.RunAsync(
            "node",
            ["../clients/typescript/obj/compiled/openai-agents/approve.js"],
            ("OPENAI_BASE_URL", model.Url),
            ("OPENAI_API_KEY", "none"),
            ("OPENAI_AGENTS_DISABLE_TRACING", "1"));
        return await PrintedAction.MarkAsync(trial, ending, "Refunded 120 EUR");
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 0 && ending.Says("The tool said: Rejected: ");
}
