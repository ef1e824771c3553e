namespace Approvals.Channels;

/// <summary>One row of the settings reference.</summary>
/// <param name="Name">The full name. <c>N</c> is a list index, and a part in capitals, such as <c>NAME</c>, is a key that the operator chooses.</param>
/// <param name="Text">The description, in Markdown. Links are relative to <c>docs/</c>.</param>
/// <param name="Default">The value that applies in production when the setting is absent; null if there is none.</param>
public sealed record SettingDescription(string Name, string Text, string? Default = null)
{
    /// <summary>For a channel's setting whose default depends on other settings, returns the value that applies.</summary>
    public Func<ChannelsOptions, IConvertible>? EffectiveDefault { get; init; }
}
