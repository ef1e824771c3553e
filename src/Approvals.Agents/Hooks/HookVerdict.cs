namespace Approvals.Agents.Hooks;

public enum HookVerdict
{
    Refuse,
    Allow,

    /// <summary>The agent asks whoever sits before it.</summary>
    AskThere,
}
