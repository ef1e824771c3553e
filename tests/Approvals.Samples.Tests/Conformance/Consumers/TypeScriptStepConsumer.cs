using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class TypeScriptStepConsumer : Consumer
{
    private const string Program = """
        import { writeFileSync } from "node:fs";
        import { gate, NotApproved } from "approvals-client";

        const options = { step: "deploy", concurrency: process.env.APPROVAL_CONCURRENCY || undefined };
        try {
          await gate.approved("Deploy", options, () => writeFileSync(process.env.MARKER, ""))();
        } catch (failure) {
          if (!(failure instanceof NotApproved)) throw failure;
          console.log(failure.message);
          process.exitCode = 10;
        }
        """;

    public override string Name => "TypeScript named step";

    public override bool Replays => true;

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override Task StartAsync() => TypeScriptPackage.BuiltAsync();

    /// <summary>Inside its own folder, Node.js finds the package by its name.</summary>
    public override Task<Ending> RunAsync(Trial trial) => trial.EndOfAsync(
        Sample.StartIn(TypeScriptPackage.Folder, trial.Service, "node", ["--input-type=module", "-e", Program], trial.Variables));

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
