namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class AkkaWorkerConsumer : Consumer
{
    public override string Name => "Akka.NET worker";

    public override IReadOnlyList<string> Covers => ["samples/akka-worker"];

    public override bool Resumes => true;

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var ending = await trial.RunAsync("dotnet", ["akka-worker/bin/Release/net11.0/AkkaWorker.dll", "4711"]);
        return await PrintedAction.MarkAsync(trial, ending, "Deploying build 4711");
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 1 && ending.Says("Not deployed: ");
}
