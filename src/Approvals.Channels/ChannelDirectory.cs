using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>The configured channels and the destinations of each recipient.</summary>
public sealed class ChannelDirectory : IRecipientDirectory
{
    private readonly Dictionary<string, IChannel> byName;
    private readonly ChannelsOptions options;

    public ChannelDirectory(IEnumerable<IChannel> channels, ChannelsOptions options)
    {
        this.options = options;
        byName = channels.ToDictionary(channel => channel.Name, StringComparer.Ordinal);
        Channels = [.. options.Default.Concat(byName.Keys).Distinct(StringComparer.Ordinal).Select(Find).OfType<IChannel>()
            .Select(TraitsOf)];
    }

    public IReadOnlyList<ChannelTraits> Channels { get; }

    public IChannel? Find(string name) => byName.GetValueOrDefault(name);

    public IReadOnlyList<string> MembersOf(string recipient) => GroupOf(recipient) is { } group ? [.. group.Users.Select(user => user.Text)] : [];

    public RecipientDestinations DestinationsOf(string channel, string recipient)
    {
        var target = new Recipient(recipient, GroupOf(recipient));
        try
        {
            if (byName[channel].DestinationsOf(target) is { Count: > 0 } destinations)
                return new RecipientDestinations(destinations) { IsGroupAddress = target.Group?.AddressesOn(channel).Count > 0 };
        }
        catch (Exception fault)
        {
            // Because an exception would stop the notifications of all other recipients too, now and at every retry, we return it as a problem.
            return new RecipientDestinations([], $"Channel '{channel}' could not resolve a destination for {recipient}: {fault.Message}");
        }

        return new RecipientDestinations([], MembersOf(recipient).Count > 0 ? null : NoAddress(target, channel));
    }

    private GroupOptions? GroupOf(string recipient) =>
        options.Groups.Count > 0 && Principal.TryParse(recipient, out var principal) ? options.Groups.GetValueOrDefault(principal) : null;

    private static string NoAddress(Recipient recipient, string channel) => recipient.Principal switch
    {
        { Kind: PrincipalKind.Group } group => $"{group} has no address for {channel}. Add one under Channels:Groups:{group.Name}.",
        { IsUser: true } user => $"{user} has no address for {channel}: the user name is not an email address.",
        _ => ChannelTypes.Find(channel)?.ExplainMissingDestination(recipient) ?? $"{channel} cannot deliver to {recipient.Name}.",
    };

    private static ChannelTraits TraitsOf(IChannel channel) =>
        new(channel.Name, channel.IsForPeople, channel.CorrectsMessages, ChannelTypes.Find(channel.Name)?.SendsMessages ?? true);
}
