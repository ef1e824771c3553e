using Approvals.Channels.Deliveries;
using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>The section <c>Channels</c>: how people and programs are notified.</summary>
public sealed class ChannelsOptions
{
    private static readonly IReadOnlyList<string> AlwaysAvailable =
        [.. ChannelTypes.Defaults.Where(type => !type.SendsMessages).Select(type => type.Name)];

    /// <summary>The options of the individual channels, each of a different type.</summary>
    public IReadOnlyList<object> Sections { get; init; } = [];

    /// <summary>The destinations of each group.</summary>
    public IReadOnlyDictionary<Principal, GroupOptions> Groups { get; init; } = new Dictionary<Principal, GroupOptions>();

    /// <summary>The channels for a request that names none.</summary>
    public IReadOnlyList<string> Default { get; init; } = AlwaysAvailable;

    /// <summary>True if <see cref="Default"/> comes from the settings.</summary>
    public bool IsDefaultSet { get; init; }

    /// <summary>
    /// Replaces <see cref="Default"/> on a database that version 0.3.0 or later created. Null if it would change nothing.
    /// </summary>
    public IReadOnlyList<string>? DefaultOfNewInstallation
    {
        get
        {
            List<string> names = [.. ChannelTypes.Defaults.Where(type => type.IsConfigured(this)).Select(type => type.Name)];
            return IsDefaultSet || names.SequenceEqual(AlwaysAvailable, StringComparer.Ordinal) ? null : names;
        }
    }

    /// <summary>The largest group whose members are notified individually. Zero turns member notifications off.</summary>
    public int MaxGroupRecipients { get; init; } = 50;

    /// <summary>True to offer Approve even in a message that cannot show everything about the request.</summary>
    public bool ApproveWhenTruncated { get; init; }

    public RetryOptions Retry { get; init; } = new();

    public DeliveryOptions Delivery { get; init; } = new();

    public DigestOptions Digest { get; init; } = new();

    public BreakerOptions Breaker { get; init; } = new();

    /// <summary>Rate limits by the name of the channel.</summary>
    public IReadOnlyDictionary<string, ChannelLimits> Limits { get; init; } = new Dictionary<string, ChannelLimits>(StringComparer.Ordinal);

    /// <summary>How long the database keeps finished notifications and the rights of people who have not signed in again; zero: for ever.</summary>
    public TimeSpan Retention { get; init; } = TimeSpan.FromDays(90);

    /// <summary>The options that a channel's <see cref="ChannelType.ReadSettings"/> returned, or their defaults.</summary>
    public T Of<T>()
        where T : class, new() => Sections.OfType<T>().FirstOrDefault() ?? new T();

    public IEnumerable<ChannelType> Configured() => ChannelTypes.All.Where(type => type.IsConfigured(this));
}
