using Approvals.Domain.Requests;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Webhook;

public sealed class WebhookChannelType : ChannelType
{
    public override string Name => ChannelNames.Webhook;

    public override string Label => "Webhook";

    public override bool IsForPeople => false;

    public override string SettingsTable => "webhooks";

    public override IReadOnlyList<SettingDescription> Settings =>
    [
        new("Channels:Webhook:Url", "The URL of the `default` webhook endpoint."),
        new("Channels:Webhook:SigningSecret",
            "The signing secret for the `default` endpoint: `whsec_` followed by Base64, or any other string."),
        new("Channels:Webhook:PreviousSigningSecret", "A second signing secret for the `default` endpoint, for use during rotation."),
        new("Channels:Webhook:Endpoints:NAME:Url", "The URL of a named endpoint, which a request can select with `callback`."),
        new("Channels:Webhook:Endpoints:NAME:Secret", "The signing secret for the named endpoint."),
        new("Channels:Webhook:Endpoints:NAME:PreviousSecret", "A second signing secret for the named endpoint, for use during rotation."),
        new("Channels:Webhook:Timeout", "The timeout for one webhook call, if it should be shorter than `Channels:Delivery:SendTimeout`."),
        new("Channels:Webhook:AllowPrivateNetworks", "Allows webhooks to private and other non-public IP addresses.", "false"),
    ];

    public override object ReadSettings(ISettingsSection channels) => WebhookSection.Read(channels.Section("Webhook"));

    public override bool IsConfigured(ChannelsOptions options) => options.Webhook.IsConfigured;

    public override void AddServices(IServiceCollection services, ChannelsOptions options) => services.AddWebhooks(options.Webhook);

    public override string? ExplainMissingDestination(Recipient recipient) => recipient.Endpoint switch
    {
        null => null,
        "" => "No default webhook endpoint is configured. Set Channels:Webhook:Url.",
        var endpoint => $"Webhook endpoint '{endpoint}' is not configured. Add it under Channels:Webhook:Endpoints.",
    };

    public override IEnumerable<ChannelCheck> ChecksOf(ChannelCheckContext context)
    {
        const string Remedy = "check the endpoint URL, and make sure that this machine can reach it";
        var options = context.Options.Webhook;
        var connection = new GuardedConnection(options.AllowPrivateNetworks);
        foreach (var name in options.Endpoints.Keys.Append(WebhookOptions.Default).Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (options.Find(name)?.Url is not { } url)
                continue;
            var part = $"{Name} {name}";
            yield return new ChannelCheck(Name, part, Remedy, token => ChannelCheck.ReachAsync(url, connection.ConnectAsync, token));
        }
    }
}
