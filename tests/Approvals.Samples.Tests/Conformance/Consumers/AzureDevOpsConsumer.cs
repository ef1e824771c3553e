using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class AzureDevOpsConsumer : Consumer
{
    public override string Name => "Azure Pipelines sample";

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.PlatformRunsCommit);

    public override IReadOnlyList<string> Covers => ["samples/azure-devops"];

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        await using var azure = await FakeEndpoint.StartAsync();
        var check = new AzureCheck(azure.Url, Ports.Free());
        await using var sample = trial.Start(Sample.Python, ["azure-devops/check.py"], check.Variables);
        await sample.ListeningAsync();
        await check.SendAsync(trial.Name, trial.Name);
        var callback = await azure.NextAsync().WaitAsync(trial.Stopping);
        var result = callback.Body.GetProperty("result").GetString();
        // Azure runs the stage only if the check has succeeded.
        if (result == "succeeded")
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        // The sample logs its reason before the callback, but the pipe can deliver that line later.
        await Eventually.Async(() => sample.Output.Contains($": {result}: ", StringComparison.Ordinal));
        return new Ending(0, $"Azure received: {result}\n{sample.Output}");
    }

    public override bool IsRefusal(Ending ending) => ending.Says("Azure received: failed");
}
