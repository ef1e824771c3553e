namespace Approvals.Cli.Service;

internal sealed record InvitationBody(string Name, IReadOnlyList<string>? Roles, IReadOnlyList<string>? Groups)
{
    public string? DisplayName { get; init; }

    /// <summary>Null instead of false, because version 0.2.0 refuses the field.</summary>
    public bool? Send { get; init; }
}
