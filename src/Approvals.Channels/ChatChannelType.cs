using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>A chat service that receives messages through incoming webhooks: a shared one, and optionally one for each group.</summary>
public abstract class ChatChannelType : ChannelType
{
    /// <summary>The key of a group's webhook in <c>Channels:Groups:NAME</c>.</summary>
    protected abstract string GroupKey { get; }

    public abstract ChatWebhooks WebhooksOf(ChannelsOptions options);

    public override IReadOnlyList<string> ReadGroupAddresses(ISettingsSection group) =>
        group.SecretUrl(GroupKey) is { } url ? [url.AbsoluteUri] : [];

    public override bool IsConfigured(ChannelsOptions options) => WebhooksOf(options).IsConfigured;

    public override bool HasSharedDestination(ChannelsOptions options, Recipient group) =>
        WebhooksOf(options).DestinationsOf(group).Count > 0;

    public override IEnumerable<ChannelCheck> ChecksOf(ChannelCheckContext context)
    {
        foreach (var (group, url) in WebhooksOf(context.Options).All)
        {
            var part = group is null ? Name : $"{Name} {group.Name}";
            var remedy = $"check the WebhookUrl setting for {part}, and make sure that this machine can reach the URL";
            yield return new ChannelCheck(Name, part, remedy, token => ChannelCheck.ReachAsync(url, connect: null, token));
        }
    }

    protected IReadOnlyDictionary<Principal, Uri> GroupUrlsOf(ChannelsOptions options) => options.Groups
        .Where(group => group.Value.AddressesOn(Name).Count > 0)
        .ToDictionary(group => group.Key, group => new Uri(group.Value.AddressesOn(Name)[0]));
}
