namespace Approvals.Api.Accounts;

/// <param name="Url">The link to give to the user. It is shown only once.</param>
public sealed record InvitationView(string Url, DateTimeOffset ExpiresAt);
