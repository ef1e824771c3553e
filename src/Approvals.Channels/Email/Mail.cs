namespace Approvals.Channels.Email;

/// <summary>A mail to one recipient, with the same text as plain text and as HTML.</summary>
/// <param name="MessageId">The Message-Id in angle brackets; the same for every attempt that nobody asked for.</param>
public sealed record Mail(string MessageId, string To, string Subject)
{
    public required string Text { get; init; }

    public required string Html { get; init; }

    /// <summary>The ids of the mails that it belongs to, oldest first. The mail is a reply to the last one.</summary>
    public IReadOnlyList<string> References { get; init; } = [];

    /// <summary>The address of the page on which the recipient can choose to get fewer mails; null when there is none.</summary>
    public string? Preferences { get; init; }
}
