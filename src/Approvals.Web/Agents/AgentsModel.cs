namespace Approvals.Web.Agents;

/// <param name="NextPage">Null on the last page.</param>
public sealed record AgentsModel(IReadOnlyList<AgentRow> Agents, int? NextPage, bool MayStop, DateTimeOffset Now)
{
    /// <summary>True after the operator has stopped an agent.</summary>
    public bool IsStopped { get; init; }
}
