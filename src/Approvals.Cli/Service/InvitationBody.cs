namespace Approvals.Cli.Service;

internal sealed record InvitationBody(string Name, IReadOnlyList<string>? Roles, IReadOnlyList<string>? Groups)
{
    public string? DisplayName { get; init; }

    public bool Send { get; init; }
}
