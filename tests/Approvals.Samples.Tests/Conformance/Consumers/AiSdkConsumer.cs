using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class AiSdkConsumer : Consumer
{
    public override string Name => "AI SDK adapter";

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["approvals-client/ai-sdk"];

    public override bool WaitsForSiblings => true;

    public override bool WaitsOutOutages => true;

    public override Task StartAsync() => TypeScriptPackage.BuiltAsync();

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync("node", ["../clients/typescript/tests/programs/conformance.js", "ai-sdk"]);

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
