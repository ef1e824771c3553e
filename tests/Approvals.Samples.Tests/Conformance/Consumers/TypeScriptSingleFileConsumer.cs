using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class TypeScriptSingleFileConsumer : Consumer
{
    public override string Name => "TypeScript single-file client";

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override IReadOnlyList<string> Covers => ["samples/typescript"];

    public override bool IsSystemTier => true;

    public override bool WaitsOutOutages => true;

    public override Task StartAsync() => TypeScriptPackage.SamplesCompiledAsync();

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync("node", ["../clients/typescript/tests/programs/conformance.js", "single-file"]);

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
