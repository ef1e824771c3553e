namespace Approvals.Application.Agents;

/// <param name="Stopped">Null if the call was forbidden, or if no key has or had the agent's name.</param>
/// <param name="IsForbidden">True if the caller is neither an operator nor the agent's owner.</param>
public sealed record AgentStopResult(StoppedAgentView? Stopped, bool IsForbidden = false);
