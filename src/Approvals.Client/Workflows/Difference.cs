namespace Approvals.Client.Workflows;

/// <summary>Why an approval is not for what would run now.</summary>
internal abstract record Difference
{
    private Difference()
    {
    }

    /// <summary>A job whose output the approvers saw has run again, and has produced another value.</summary>
    public sealed record OtherOutput : Difference;

    /// <summary>A covered command or a pinned file has changed.</summary>
    public sealed record OtherCommands : Difference;

    /// <summary>An earlier process has left a covered command unfinished. See <see cref="RunRules.UsesUpApproval"/>.</summary>
    public sealed record Interrupted(string Job) : Difference;
}
