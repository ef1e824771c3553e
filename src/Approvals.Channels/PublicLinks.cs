namespace Approvals.Channels;

/// <summary>The public addresses of pages.</summary>
/// <param name="baseUrl">The setting <c>PublicUrl</c>; null: messages have no links.</param>
public sealed class PublicLinks(Uri? baseUrl)
{
    private readonly string? root = baseUrl?.AbsoluteUri.TrimEnd('/');

    /// <summary>The <c>source</c> of CloudEvents in webhooks.</summary>
    public Uri Source { get; } = baseUrl ?? new Uri("urn:approvals");

    /// <summary>The domain in the Message-Id of mails.</summary>
    public string Domain { get; } = baseUrl?.IdnHost ?? "approvals.invalid";

    /// <returns>The URL of a page; null without a public address.</returns>
    public string? To(string path) => root is null ? null : root + path;

    /// <returns>The page of an approval; null without a public address.</returns>
    public string? Approval(Guid id) => root is null ? null : $"{root}/approvals/{id}";

    /// <returns>The page of a message's request; null without a public address, or if the recipient cannot open it.</returns>
    public string? PageOf(OutgoingMessage message) => message.CanOpen ? Approval(message.ApprovalId) : null;

    /// <summary>The page on which a person chooses what to be notified of; null without a public address.</summary>
    public string? Preferences => root is null ? null : root + "/settings";

    /// <returns>The page on which the recipient of a mail confirms a vote; null without a public address.</returns>
    public string? Confirmation(string token, string verdict) => root is null ? null : $"{root}/r/{token}?verdict={verdict}";
}
