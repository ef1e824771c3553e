using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>The section <c>Channels:Groups:NAME</c>: where the channels reach a group.</summary>
public sealed class GroupOptions
{
    /// <summary>The group's addresses by channel name. An address can be a secret, such as the URL of a webhook.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Addresses { get; init; } =
        new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);

    /// <summary>Members who are also notified one by one, over their own channels.</summary>
    public IReadOnlyList<Principal> Users { get; init; } = [];

    /// <summary>The group's dedicated addresses on a channel, without the channel's fallback.</summary>
    public IReadOnlyList<string> AddressesOn(string channel) => Addresses.GetValueOrDefault(channel) ?? [];
}
