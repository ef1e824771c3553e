using Approvals.Application;
using Approvals.Channels;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Discord;
using Approvals.Channels.Slack;
using Approvals.Channels.Teams;
using Approvals.Channels.Webhook;
using Approvals.Common.Text;
using Approvals.Domain.Principals;

namespace Approvals.Host.Configuration;

/// <summary>Reads the section <c>Channels</c>.</summary>
public static class ChannelsSection
{
    /// <param name="membershipTrust">What is known of people is kept at least as long as their groups are believed.</param>
    public static ChannelsOptions Read(SectionReader section, TimeSpan membershipTrust, TimeLimits? timeLimits = null)
    {
        var defaults = new ChannelsOptions();
        var named = section.Channels(nameof(defaults.Default));
        return new()
        {
            Slack = SlackSection.Read(section.Section(nameof(defaults.Slack))),
            Email = EmailSection.Read(section.Section(nameof(defaults.Email))),
            Teams = TeamsSection.Read(section.Section(nameof(defaults.Teams))),
            Discord = DiscordSection.Read(section.Section(nameof(defaults.Discord))),
            Webhook = WebhookSection.Read(section.Section(nameof(defaults.Webhook))),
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
            Emails = section.List(nameof(GroupOptions.Emails)),
            SlackChannel = section.Text(nameof(GroupOptions.SlackChannel)),
            TeamsWebhookUrl = section.SecretUrl(nameof(GroupOptions.TeamsWebhookUrl)),
            DiscordWebhookUrl = section.SecretUrl(nameof(GroupOptions.DiscordWebhookUrl)),
            Users = section.Principals(nameof(GroupOptions.Users)),
        };
        foreach (var email in options.Emails.Where(email => !MailAddresses.IsAddress(email)))
            section.AddInvalidValue(nameof(GroupOptions.Emails), email, "an email address");
        foreach (var principal in options.Users.Where(principal => !principal.IsUser))
            section.AddInvalidValue(nameof(GroupOptions.Users), principal.ToString(), "user:NAME");
        return options;
    }
}

/// <summary>Reads the section <c>Channels:Slack</c>.</summary>
public static class SlackSection
{
    public static SlackOptions Read(SectionReader section)
    {
        var options = new SlackOptions
        {
            WebhookUrl = section.SecretUrl(nameof(SlackOptions.WebhookUrl)),
            BotToken = section.Secret(nameof(SlackOptions.BotToken)),
            AppToken = section.Secret(nameof(SlackOptions.AppToken))?.Trim(),
            SigningSecret = section.Secret(nameof(SlackOptions.SigningSecret)),
            Channel = section.Text(nameof(SlackOptions.Channel)),
            BaseUrl = section.Url(nameof(SlackOptions.BaseUrl)) ?? new SlackOptions().BaseUrl,
            MembersAreApprovers = section.Flag(nameof(SlackOptions.MembersAreApprovers)) ?? false,
        };
        if (options.AppToken?.StartsWith("xapp-", StringComparison.Ordinal) == false)
            section.AddError(nameof(SlackOptions.AppToken), "must be an app-level token, which starts with xapp-");
        if (options is { AppToken: not null, BotToken: null })
            section.AddError(nameof(SlackOptions.BotToken), "is missing. It is required when Channels:Slack:AppToken is set");
        return options;
    }
}

/// <summary>Reads the section <c>Channels:Teams</c>.</summary>
public static class TeamsSection
{
    public static TeamsOptions Read(SectionReader section) => new() { WebhookUrl = section.SecretUrl(nameof(TeamsOptions.WebhookUrl)) };
}

/// <summary>Reads the section <c>Channels:Discord</c>.</summary>
public static class DiscordSection
{
    public static DiscordOptions Read(SectionReader section) => new() { WebhookUrl = section.SecretUrl(nameof(DiscordOptions.WebhookUrl)) };
}

/// <summary>Reads the section <c>Channels:Webhook</c>.</summary>
public static class WebhookSection
{
    public static WebhookOptions Read(SectionReader section) => new()
    {
        Url = section.SecretUrl(nameof(WebhookOptions.Url)),
        SigningSecret = ReadSecret(section, nameof(WebhookOptions.SigningSecret)),
        PreviousSigningSecret = ReadSecret(section, nameof(WebhookOptions.PreviousSigningSecret)),
        Endpoints = section.Children(nameof(WebhookOptions.Endpoints)).ToDictionary(
            child => child.Name, ReadEndpoint, StringComparer.OrdinalIgnoreCase),
        AllowPrivateNetworks = section.Flag(nameof(WebhookOptions.AllowPrivateNetworks)) ?? false,
        Timeout = section.PositiveDuration(nameof(WebhookOptions.Timeout)),
    };

    private static WebhookEndpointOptions ReadEndpoint(SectionReader section)
    {
        const string url = nameof(WebhookEndpointOptions.Url);
        var options = new WebhookEndpointOptions
        {
            Url = section.SecretUrl(url),
            Secret = ReadSecret(section, nameof(WebhookEndpointOptions.Secret)),
            PreviousSecret = ReadSecret(section, nameof(WebhookEndpointOptions.PreviousSecret)),
        };
        if (section.Text(url) is null && section.Text(url + "_FILE") is null)
            section.AddError(url, "is missing. Set it to the URL that receives the webhooks");
        return options;
    }

    private static string? ReadSecret(SectionReader section, string key)
    {
        var secret = section.Secret(key);
        if (secret is not null && WebhookSignature.KeyOf(secret) is null)
            section.AddError(key, "must be valid Base64 after the whsec_ prefix (A-Z, a-z, 0-9, + and /)");
        return secret;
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
