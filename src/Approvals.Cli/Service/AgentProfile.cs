namespace Approvals.Cli.Service;

/// <summary>What an operator says about the agent for which a key is. The limits are null where there is none.</summary>
internal sealed record AgentProfile(string Owner)
{
    public string? Run { get; init; }

    public string? Host { get; init; }

    public int? QuestionsPerHour { get; init; }

    public int? CallsPerHour { get; init; }
}
