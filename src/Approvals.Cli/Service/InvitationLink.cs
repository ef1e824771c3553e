namespace Approvals.Cli.Service;

internal sealed record InvitationLink(string? Url, DateTimeOffset ExpiresAt);
