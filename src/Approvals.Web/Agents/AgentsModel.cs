namespace Approvals.Web.Agents;

/// <param name="Total">The number of agents on all pages.</param>
public sealed record AgentsModel(IReadOnlyList<AgentRow> Agents, int Total, bool MayStop, DateTimeOffset Now)
{
    /// <summary>The path of the first page, or null on that page.</summary>
    public string? First { get; init; }

    /// <summary>The path of the next page, or null on the last page.</summary>
    public string? Next { get; init; }

    /// <summary>True after the operator has stopped an agent.</summary>
    public bool IsStopped { get; init; }
}
