namespace Approvals.Client.Workflows;

/// <summary>Where a workflow keeps its results, and where it reports its progress.</summary>
public sealed class WorkflowOptions
{
    /// <summary>
    /// The file that keeps the results of one run; null for none. It is created if it does not exist. Name it by the run, not by the
    /// build, because a rollback deploys a build again. With the file of a successful run, nothing runs. With the file of a failed run,
    /// the remaining jobs run under the same approvals.
    /// </summary>
    public string? JournalFile { get; set; }

    /// <summary>True to request an approval again if it was rejected, cancelled or revoked before the run resumed.</summary>
    public bool AskAgain { get; set; }

    /// <summary>How messages name <see cref="AskAgain"/>.</summary>
    internal string AskAgainName { get; init; } = $"{nameof(WorkflowOptions)}.{nameof(AskAgain)}";

    /// <summary>Receives the ID of the run before its first job.</summary>
    internal Action<string>? OnRunId { get; set; }

    /// <summary>Receives the progress of all jobs, from several threads; null for no reports. By default it is written to the console.</summary>
    public IProgress<JobProgress>? Progress { get; set; } = new TextProgress(Console.Out);
}
