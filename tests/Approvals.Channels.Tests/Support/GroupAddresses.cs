namespace Approvals.Channels.Tests.Support;

internal static class GroupAddresses
{
    /// <summary>The settings of a group with these addresses.</summary>
    public static GroupOptions Of(params (string Channel, string Address)[] addresses) => new()
    {
        Addresses = addresses.GroupBy(entry => entry.Channel, entry => entry.Address, StringComparer.Ordinal)
            .ToDictionary(channel => channel.Key, IReadOnlyList<string> (channel) => [.. channel], StringComparer.Ordinal),
    };
}
