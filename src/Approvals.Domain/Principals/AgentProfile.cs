namespace Approvals.Domain.Principals;

/// <summary>What an operator says about the agent for which an API key is.</summary>
/// <param name="Owner">The <c>user:</c> who answers for the agent, and may stop it.</param>
public sealed record AgentProfile(string? Owner)
{
    /// <summary>The run, the job or the session for which it works; null: none in particular.</summary>
    public string? Run { get; init; }

    /// <summary>The machine on which it works; null: not said.</summary>
    public string? Host { get; init; }

    /// <summary>How often it may ask people; null: not limited.</summary>
    public int? QuestionsPerHour { get; init; }

    /// <summary>How many requests it may make, also those that nobody is asked about; null: not limited.</summary>
    public int? CallsPerHour { get; init; }
}
