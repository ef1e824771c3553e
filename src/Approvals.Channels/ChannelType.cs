using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels;

/// <summary>
/// Describes a channel to the rest of the server, whether or not the channel is configured. Each channel has one subclass in its folder,
/// which <see cref="ChannelTypes"/> lists. The channel's <see cref="IChannel"/> sends the messages.
/// </summary>
public abstract class ChannelType
{
    /// <summary>The unique lowercase name in requests, preferences, settings and stored deliveries. It can never change.</summary>
    public abstract string Name { get; }

    /// <summary>The name that pages display.</summary>
    public abstract string Label { get; }

    /// <summary>The words that complete the sentence "Ann was notified …".</summary>
    public virtual string Phrase => $"in {Label}";

    /// <summary>True if people read the messages, and false if programs do. Quiet hours and digests apply only to people.</summary>
    public virtual bool IsForPeople => true;

    /// <summary>False if storing a delivery completes it, so that nothing is sent and nothing can fail.</summary>
    public virtual bool SendsMessages => true;

    /// <summary>False if requests, preferences and settings cannot name the channel.</summary>
    public virtual bool IsSelectable => true;

    /// <summary>True if a new installation uses the channel by default as soon as it is configured.</summary>
    public virtual bool IsDefault => false;

    /// <summary>The texts that each message needs. The built-in templates are in the <c>Templates</c> folder beside the subclass.</summary>
    public virtual IReadOnlyList<TemplatePart> TemplateParts => [];

    /// <summary>How much of a request a message can include, leaving room for the rest of a typical message.</summary>
    public virtual ArtifactLimit Limit => new(ArtifactLimit.UsualCharacters);

    /// <summary>The rows of the settings reference for everything that <see cref="ReadSettings"/> reads.</summary>
    public virtual IReadOnlyList<SettingDescription> Settings => [];

    /// <summary>The rows of the settings reference for everything that <see cref="ReadGroupAddresses"/> reads.</summary>
    public virtual IReadOnlyList<SettingDescription> GroupSettings => [];

    /// <summary>The name of a dedicated table for <see cref="Settings"/> in the reference. Null selects the shared table.</summary>
    public virtual string? SettingsTable => null;

    /// <summary>The setting that <c>doctor --send-to</c> requires for this channel. Null if the channel sends no test messages.</summary>
    public virtual string? TestMessageSetting => null;

    /// <summary>Reads and validates the channel's settings. It must read every key, even if the channel is not configured.</summary>
    /// <param name="channels">The section <c>Channels</c>.</param>
    /// <returns>The options that <see cref="ChannelsOptions.Of{T}"/> returns, or null if the section has none for this channel.</returns>
    public virtual object? ReadSettings(ISettingsSection channels) => null;

    /// <summary>Reads and validates a group's addresses on this channel, which <see cref="GroupOptions.AddressesOn"/> returns.</summary>
    /// <param name="group">The section <c>Channels:Groups:NAME</c>.</param>
    public virtual IReadOnlyList<string> ReadGroupAddresses(ISettingsSection group) => [];

    public abstract bool IsConfigured(ChannelsOptions options);

    /// <summary>Registers the channel's services, including its <see cref="IChannel"/> if the channel is configured.</summary>
    public abstract void AddServices(IServiceCollection services, ChannelsOptions options);

    /// <summary>Startup warnings about settings that are valid but probably a mistake.</summary>
    public virtual IEnumerable<string> WarningsOf(ChannelsOptions options) => [];

    /// <summary>True if a group's messages reach a shared destination, such as a mailing list or a chat room.</summary>
    public virtual bool HasSharedDestination(ChannelsOptions options, Recipient group) => false;

    /// <summary>True if the channel's settings allow this email address, so that a request under a policy can add it.</summary>
    public virtual bool TrustsAddress(ChannelsOptions options, string address) => false;

    /// <summary>Explains why the recipient has no destination. Null selects the general explanation.</summary>
    public virtual string? ExplainMissingDestination(Recipient recipient) => null;

    /// <summary>The checks that <c>doctor</c> runs if the channel is configured.</summary>
    public virtual IEnumerable<ChannelCheck> ChecksOf(ChannelCheckContext context) => [];

    /// <summary>True if one of the checks sends a test message to <see cref="ChannelCheckContext.SendTo"/>.</summary>
    public virtual bool SendsTestMessage(ChannelCheckContext context) => false;
}
