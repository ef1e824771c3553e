using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class DotNetAskConsumer : Consumer
{
    public override string Name => ".NET client (AskAsync)";

    public override bool Resumes => true;

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override async Task<Ending> RunAsync(Trial trial)
    {
        using var http = new HttpClient { BaseAddress = new Uri(trial.Url) };
        var client = DotNetClientConsumer.ClientOf(http, trial);
        try
        {
            var request = new CreateApproval { Title = trial.Name, Concurrency = trial.Concurrency };
            await client.AskAsync(request, resumeKey: trial.Name, trial.Stopping);
        }
        catch (ApprovalsException refusal)
        {
            return new Ending(1, $"{refusal.Code}: {refusal.Message}");
        }

        await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return new Ending(0, "");
    }

    public override bool IsRefusal(Ending ending) =>
        ending.Output.Split(':')[0] is ErrorCodes.NotApproved or ErrorCodes.Expired or ErrorCodes.Revoked or ErrorCodes.Superseded;
}
