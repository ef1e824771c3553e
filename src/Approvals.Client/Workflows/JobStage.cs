namespace Approvals.Client.Workflows;

/// <summary>The steps of a job.</summary>
public enum JobStage
{
    /// <summary>The handler was called.</summary>
    Started,

    /// <summary>The handler says what it does; see <see cref="JobRun.Report"/>.</summary>
    Running,

    /// <summary>The job succeeded.</summary>
    Succeeded,

    /// <summary>The job failed.</summary>
    Failed,

    /// <summary>A job that this job depends on did not succeed, or no job can use the approval of this job any more.</summary>
    Skipped,

    /// <summary>The job succeeded in an earlier process. Its result was read from the journal.</summary>
    Restored,
}
