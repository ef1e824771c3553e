namespace Approvals.Channels.Templates.Model;

/// <summary>
/// The pages on which the recipient of an email confirms a vote. If the request needs a review, the first link leads to the request's page,
/// and is null without a public URL.
/// </summary>
public sealed record ConfirmLinks(string? Approve, string Reject);
