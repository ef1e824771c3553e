namespace Approvals.Channels.Formatting;

/// <summary>Text in one style.</summary>
/// <param name="Url">The web address of a link; null for other text.</param>
public sealed record FormattedRun(string Text, FormattedStyle Style, string? Url);
