namespace Approvals.Cli.Service;

internal sealed record StoppedAgent(string Name)
{
    public int Keys { get; init; }

    public int Questions { get; init; }

    public int Allowances { get; init; }

    /// <summary>Whether a key in the configuration of the service still works.</summary>
    public bool HasConfiguredKey { get; init; }
}
