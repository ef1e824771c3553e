namespace Approvals.Cli.Service;

internal sealed record KeyBody(string Name, IReadOnlyList<string> Roles, IReadOnlyList<string> Groups)
{
    public DateTimeOffset? ExpiresAt { get; init; }

    public AgentProfile? Agent { get; init; }
}
