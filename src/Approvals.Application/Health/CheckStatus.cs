namespace Approvals.Application.Health;

public enum CheckStatus
{
    /// <summary>The check has not run since the node started.</summary>
    Pending,

    Ok,

    /// <summary>The server works, but an operator should know about the condition.</summary>
    Warning,

    /// <summary>The thing that the check names does not work, or the check could not run.</summary>
    Failing,
}
