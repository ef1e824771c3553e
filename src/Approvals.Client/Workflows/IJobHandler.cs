namespace Approvals.Client.Workflows;

/// <summary>Runs the jobs of one type.</summary>
public interface IJobHandler
{
    /// <summary>Checks the settings of a job before any job runs.</summary>
    /// <param name="job">The job with its <see cref="Job.Config"/>.</param>
    /// <returns>A sentence for each thing that is wrong; none when the job can run.</returns>
    IEnumerable<string> Validate(Job job) => [];

    /// <summary>Describes what a job runs. Approvers see the text, and an approval does not carry over to another text.</summary>
    /// <param name="job">The job with its <see cref="Job.Config"/>.</param>
    /// <returns>The command, without secrets; null if approvers see nothing of the job.</returns>
    string? Describe(Job job) => null;

    /// <summary>
    /// Whether a success still counts when a job that depends on it is about to start. If not, this job runs again first.
    /// </summary>
    /// <param name="result">The result of this run, or the one that an earlier process wrote to the journal.</param>
    bool StillCounts(JobResult result) => true;

    /// <summary>
    /// Runs the job. When the process ends before the result is in the journal, the method is called again in the next process, so use
    /// <see cref="JobRun.IdempotencyKey"/> to keep the effect from happening twice.
    /// </summary>
    /// <param name="run">The job, and the results that it can use.</param>
    /// <param name="cancellationToken">Cancels the job.</param>
    /// <returns>The result. An exception counts as <see cref="JobStatus.Failed"/>, with its message and those of its causes.</returns>
    Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken);
}
