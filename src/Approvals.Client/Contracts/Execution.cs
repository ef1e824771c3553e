namespace Approvals.Client.Contracts;

/// <summary>What a workflow runs under an approval, and why it asks again.</summary>
public sealed record Execution
{
    /// <summary>The first 100 commands, in dependency order.</summary>
    public IReadOnlyList<JobCommand>? Commands { get; set; }

    /// <summary>The first of the pinned files that have changed during the run.</summary>
    public IReadOnlyList<string>? ChangedFiles { get; set; }

    /// <summary>The number of changed files that <see cref="ChangedFiles"/> leaves out.</summary>
    public int? MoreChangedFiles { get; set; }

    /// <summary>True if the context has outputs of earlier jobs. After files have changed, no rule approves such a request.</summary>
    public bool? ContextHasOutputs { get; set; }

    /// <summary>The jobs whose commands were interrupted under an earlier approval.</summary>
    public IReadOnlyList<string>? InterruptedJobs { get; set; }
}
