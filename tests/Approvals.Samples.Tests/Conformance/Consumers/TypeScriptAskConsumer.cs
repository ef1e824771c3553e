using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class TypeScriptAskConsumer : Consumer
{
    public override string Name => "TypeScript gate.ask";

    public override bool Resumes => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override IReadOnlyList<string> Covers => ["approvals-client"];

    public override bool WaitsForSiblings => true;

    public override bool WaitsOutOutages => true;

    public override Task StartAsync() => TypeScriptPackage.BuiltAsync();

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync("node", ["../clients/typescript/tests/programs/conformance.js", "ask"]);

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
