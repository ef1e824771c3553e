using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class DotNetClientConsumer : Consumer
{
    public override string Name => ".NET client (EnsureApprovedAsync)";

    public override bool Collects => false;

    /// <summary>A check answers immediately. <see cref="DotNetAskConsumer"/> covers the call that waits.</summary>
    public override bool CanWait => false;

    public override string? WhyNot(Scenario scenario) => RequestTerms.HasConcurrency(scenario)
        ? "A check is a read, so it records no start."
        : Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override bool WaitsForSiblings => true;

    /// <summary>A client that gives up quickly when the server is down.</summary>
    public static ApprovalsClient ClientOf(HttpClient http, Trial trial) =>
        new(http, new ApprovalsClientOptions { ApiKey = trial.Token, BaseDelay = TimeSpan.FromMilliseconds(10), OnWait = null });

    public override async Task<Ending> RunAsync(Trial trial)
    {
        using var http = new HttpClient { BaseAddress = new Uri(trial.Url) };
        var client = ClientOf(http, trial);
        string[] titles = trial.HasSibling ? [trial.Name, Trial.Sibling] : [trial.Name];
        try
        {
            foreach (var id in await Task.WhenAll(titles.Select(AskAsync)))
                await client.EnsureApprovedAsync(id, trial.Stopping);
        }
        catch (ApprovalsException refusal)
        {
            return new Ending(1, refusal.Code);
        }

        await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return new Ending(0, "");

        async Task<Guid> AskAsync(string title)
        {
            var request = await client.CreateAsync(new CreateApproval { Title = title }, cancellationToken: trial.Stopping);
            return (await client.WaitForDecisionAsync(request.Id, trial.Stopping)).Id;
        }
    }

    public override bool IsRefusal(Ending ending) =>
        ending.Output is ErrorCodes.NotApproved or ErrorCodes.Expired or ErrorCodes.Revoked or ErrorCodes.Frozen
            or ErrorCodes.Unavailable;
}
