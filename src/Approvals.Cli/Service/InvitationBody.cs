namespace Approvals.Cli.Service;

internal sealed record InvitationBody(string Name, IReadOnlyList<string>? Roles, IReadOnlyList<string>? Groups);
