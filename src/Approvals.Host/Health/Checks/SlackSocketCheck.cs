using System.Net;
using System.Net.WebSockets;
using Approvals.Application.Health;
using Approvals.Channels.Slack;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>A server reports its own connection. <c>doctor</c> has none, so it tests the token and the route to the host.</summary>
internal sealed class SlackSocketCheck() : ServerCheck("slack-socket", "Slack Socket Mode", "slack socket")
{
    /// <summary>Shorter than the limit of the check, so that the result names a host that silently drops packets.</summary>
    private static readonly TimeSpan HandshakeLimit = TimeSpan.FromSeconds(8);

    public override bool NeedsSchema => false;

    protected override string Remedy =>
        "allow the WebSocket host in your proxy or firewall, turn on Socket Mode, "
        + "and give Channels:Slack:AppToken the connections:write scope";

    public override bool AppliesTo(ServiceSettings settings) => settings.Channels.Slack.AppToken is not null;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        if (!settings.Channels.Slack.TakesDecisions)
            return CheckResult.Warning("Socket Mode is not used, because Channels:Slack:BotToken is not set");
        if (services.GetService<SlackSocketStatus>()?.Current is { } state)
        {
            if (state.IsConnected)
                return CheckResult.Ok(state.Text);
            return state.IsRedundant ? CheckResult.Warning(state.Text) : CheckResult.Failing(state.Text);
        }

        try
        {
            var api = new SlackApi(settings.Channels.Slack, services.GetRequiredService<IHttpClientFactory>());
            return await ProbeAsync(await api.OpenConnectionAsync(token), settings.TimeLimits.Scale(HandshakeLimit), token);
        }
        catch (Exception failure) when (failure is SlackException or HttpRequestException)
        {
            return CheckResult.Failing(SlackSocketProbe.Describe(url: null, failure));
        }
    }

    private static async Task<CheckResult> ProbeAsync(Uri url, TimeSpan timeLimit, CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(timeLimit);
        try
        {
            var status = await SlackSocketProbe.HandshakeAsync(url, limit.Token);
            var answer = $"a request to Slack's WebSocket host {url.Authority} returned {(int)status}";
            return status switch
            {
                HttpStatusCode.ProxyAuthenticationRequired or >= HttpStatusCode.InternalServerError => CheckResult.Failing(answer),
                HttpStatusCode.Forbidden => CheckResult.Warning($"{answer}, so a proxy may be blocking it; see the System status page"),
                _ => CheckResult.Ok($"the app-level token is valid, and {url.Authority} is reachable"),
            };
        }
        catch (Exception failure) when (failure is WebSocketException or OperationCanceledException && !token.IsCancellationRequested)
        {
            return CheckResult.Failing(SlackSocketProbe.Describe(url, failure));
        }
    }
}
