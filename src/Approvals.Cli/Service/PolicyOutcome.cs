namespace Approvals.Cli.Service;

/// <summary>What <c>approvals policy apply</c> did with one policy, or with <c>--check</c> would do.</summary>
/// <param name="Result">One of the constants below.</param>
/// <param name="Differences">Empty for a policy that is unchanged, deleted or blocked.</param>
internal sealed record PolicyOutcome(string Name, string Result, IReadOnlyList<PolicyDifference> Differences)
{
    public const string Created = "created";

    public const string Changed = "changed";

    public const string Unchanged = "unchanged";

    public const string Deleted = "deleted";

    /// <summary>The policy differs from its file, but <c>--strict</c> prevented the change.</summary>
    public const string Blocked = "blocked";

    /// <summary>Null for a deleted policy.</summary>
    public IReadOnlyList<PolicyWarning>? Warnings { get; init; }
}
