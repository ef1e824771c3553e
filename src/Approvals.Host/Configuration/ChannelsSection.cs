using Approvals.Application;
using Approvals.Channels;
using Approvals.Channels.Deliveries;
using Approvals.Common.Text;
using Approvals.Domain.Principals;

namespace Approvals.Host.Configuration;

/// <summary>Reads the section <c>Channels</c>.</summary>
public static class ChannelsSection
{
    /// <param name="membershipTrust">What is known of people is kept at least as long as their groups are believed.</param>
    /// <param name="integrations">The options of channels whose settings are in the section <c>Integrations</c>.</param>
    public static ChannelsOptions Read(
        SectionReader section, TimeSpan membershipTrust, IReadOnlyList<object> integrations, TimeLimits? timeLimits = null)
    {
        var defaults = new ChannelsOptions();
        var named = section.Channels(nameof(defaults.Default));
        return new()
        {
            Sections = [.. ChannelTypes.All.Select(type => type.ReadSettings(section)).OfType<object>(), .. integrations],
            Groups = ReadGroups(section),
            Default = named is { Count: > 0 } ? named : defaults.Default,
            IsDefaultSet = named is { Count: > 0 },
            MaxGroupRecipients = section.Integer(nameof(defaults.MaxGroupRecipients), 0, 1_000) ?? defaults.MaxGroupRecipients,
            ApproveWhenTruncated = section.Flag(nameof(defaults.ApproveWhenTruncated)) ?? defaults.ApproveWhenTruncated,
            Retry = RetrySection.Read(section.Section(nameof(defaults.Retry))),
            Delivery = DeliverySections.ReadDelivery(section.Section(nameof(defaults.Delivery)), timeLimits),
            Digest = DeliverySections.ReadDigest(section.Section(nameof(defaults.Digest))),
            Breaker = DeliverySections.ReadBreaker(section.Section(nameof(defaults.Breaker))),
            Limits = DeliverySections.ReadLimits(section, nameof(defaults.Limits)),
            Retention = section.Duration(nameof(defaults.Retention), Duration.LongestRetention) ?? TimeSpan.FromTicks(Math.Max(defaults.Retention.Ticks, membershipTrust.Ticks)),
        };
    }

    private static Dictionary<Principal, GroupOptions> ReadGroups(SectionReader section)
    {
        const string key = nameof(ChannelsOptions.Groups);
        var groups = new Dictionary<Principal, GroupOptions>();
        foreach (var child in section.Children(key))
        {
            var group = ReadGroup(child);
            if (!Principal.TryParse("group:" + child.Name, out var principal))
                section.AddInvalidValue(key, child.Name, "a group name");
            else if (!groups.TryAdd(principal, group))
                section.AddError(key, $"contains the group '{child.Name}' more than once. Merge the entries");
        }

        return groups;
    }

    private static GroupOptions ReadGroup(SectionReader section)
    {
        var options = new GroupOptions
        {
            Addresses = ChannelTypes.All.ToDictionary(type => type.Name, type => type.ReadGroupAddresses(section), StringComparer.Ordinal),
            Users = section.Principals(nameof(GroupOptions.Users)),
        };
        foreach (var principal in options.Users.Where(principal => !principal.IsUser))
            section.AddInvalidValue(nameof(GroupOptions.Users), principal.ToString(), "user:NAME");
        return options;
    }
}

/// <summary>Reads the settings in <c>Channels</c> that say when and how often messages are sent.</summary>
public static class DeliverySections
{
    public static DeliveryOptions ReadDelivery(SectionReader section, TimeLimits? timeLimits = null)
    {
        var defaults = new DeliveryOptions();
        var pollInterval = section.PositiveDuration(nameof(defaults.PollInterval));
        var (sendTimeout, lease) = (section.PositiveDuration(nameof(defaults.SendTimeout)), section.PositiveDuration(nameof(defaults.Lease)));
        // The two limits must fit each other, so neither is scaled if one is configured.
        if (timeLimits is not null && sendTimeout is null && lease is null)
            (sendTimeout, lease) = (timeLimits.Scale(defaults.SendTimeout), timeLimits.Scale(defaults.Lease));
        var options = new DeliveryOptions
        {
            PollInterval = pollInterval ?? defaults.PollInterval,
            SendTimeout = sendTimeout ?? defaults.SendTimeout,
            Lease = lease ?? defaults.Lease,
            Concurrency = section.Integer(nameof(defaults.Concurrency), 1, 1_000) ?? defaults.Concurrency,
            PerDestination = section.Integer(nameof(defaults.PerDestination), 1, 1_000) ?? defaults.PerDestination,
            BatchSize = section.Integer(nameof(defaults.BatchSize), 1, 2_000) ?? defaults.BatchSize,
        };
        if (options.Lease < options.SendTimeout * 1.5)
            section.AddError(nameof(defaults.Lease), "must be at least 1.5 times SendTimeout. A shorter lease can cause duplicate deliveries");
        return options;
    }

    public static DigestOptions ReadDigest(SectionReader section)
    {
        var defaults = new DigestOptions();
        return new()
        {
            After = section.Integer(nameof(defaults.After), 0, 1_000) ?? defaults.After,
            Window = section.PositiveDuration(nameof(defaults.Window)) ?? defaults.Window,
            Most = section.Integer(nameof(defaults.Most), 2, 200) ?? defaults.Most,
        };
    }

    public static BreakerOptions ReadBreaker(SectionReader section)
    {
        var defaults = new BreakerOptions();
        return new()
        {
            Failures = section.Integer(nameof(defaults.Failures), 1, 1_000) ?? defaults.Failures,
            Pause = section.PositiveDuration(nameof(defaults.Pause)) ?? defaults.Pause,
            LongestPause = section.PositiveDuration(nameof(defaults.LongestPause)) ?? defaults.LongestPause,
        };
    }

    public static Dictionary<string, ChannelLimits> ReadLimits(SectionReader section, string key)
    {
        var limits = new Dictionary<string, ChannelLimits>(StringComparer.Ordinal);
        foreach (var child in section.Children(key))
        {
            var name = child.Name.ToLowerInvariant();
            section.CheckChannel(key, name);
            limits[name] = new ChannelLimits
            {
                PerSecond = child.Integer(nameof(ChannelLimits.PerSecond), 1, 100_000),
                PerRecipientPerMinute = child.Integer(nameof(ChannelLimits.PerRecipientPerMinute), 1, 100_000),
            };
        }

        return limits;
    }
}

/// <summary>Reads the section <c>Channels:Retry</c>.</summary>
public static class RetrySection
{
    public static RetryOptions Read(SectionReader section)
    {
        var delays = section.Durations(nameof(RetryOptions.Schedule));
        return delays.Count > 0 ? new() { Schedule = delays } : new();
    }
}
