namespace Approvals.Api.Accounts;

/// <param name="Url">The link to give to the user, which is shown only once. Null if it was emailed.</param>
public sealed record InvitationView(string? Url, DateTimeOffset ExpiresAt);
