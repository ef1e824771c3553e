using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class DotNetRunConsumer : Consumer
{
    public override string Name => ".NET client (RunAsync)";

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override async Task<Ending> RunAsync(Trial trial)
    {
        using var http = new HttpClient { BaseAddress = new Uri(trial.Url) };
        var request = new CreateApproval { Title = trial.Name, Concurrency = trial.Concurrency };
        try
        {
            await DotNetClientConsumer.ClientOf(http, trial).RunAsync(
                request, (_, stopping) => File.WriteAllTextAsync(trial.Marker, "", stopping), cancellationToken: trial.Stopping);
            return new Ending(0, "");
        }
        catch (ApprovalsException refusal)
        {
            return new Ending(1, $"{refusal.Code}: {refusal.Message}");
        }
    }

    public override bool IsRefusal(Ending ending) =>
        ending.Output.Split(':')[0] is ErrorCodes.NotApproved or ErrorCodes.Expired or ErrorCodes.Revoked or ErrorCodes.Superseded;
}
