using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>Writes the progress of a run.</summary>
/// <param name="isFinished">True if every job has succeeded in an earlier process.</param>
internal sealed class RunProgress(Workflow workflow, string runId, WorkflowOptions options, ApprovalJobs gates, bool isFinished)
{
    private const string NothingRan = "Nothing ran, because the journal belongs to a finished run. To run again, use a new journal file.";

    public IProgress<JobProgress>? Receiver => options.Progress;

    public void Say(Job job, string message) => Report(job, JobStage.Running, message);

    public void ReportStart(Job job) => Report(job, JobStage.Started, null);

    public void ReportEnd(Job job, JobStage stage, JobResult result)
    {
        if (stage == JobStage.Restored)
            Report(job, stage, isFinished && job.Id == workflow.Jobs[^1].Id ? NothingRan : null);
        else
            Report(job, stage, HowToAskAgain(job, result) is { } advice ? $"{result.Reason?.TrimEnd('.')}. {advice}" : result.Reason);
    }

    private string? HowToAskAgain(Job job, JobResult result)
    {
        if (options.JournalFile is null || result.Status != JobStatus.Failed || !gates.HasHandler(job))
            return null;
        const string Advice = "To ask again, resume the run";
        return ApprovalOutput.Find(result) switch
        {
            _ when result.ErrorCode == ErrorCodes.Revoked => $"{Advice} with {options.AskAgainName}.",
            _ when result.ErrorCode is not null => null,
            { Outcome: ApprovalStatus.Rejected, Cause: DecisionCauses.Timeout } => $"{Advice}.",
            // A resumed run skips the jobs that have succeeded, so they would not run with what the rule asks for.
            { Outcome: ApprovalStatus.Rejected, Cause: DecisionCauses.Auto, ReasonCode: null } =>
                $"To ask for another commit or other files, use a new journal file. Otherwise, resume the run with {options.AskAgainName}.",
            { Outcome: not ApprovalStatus.Approved, SupersededBy: null } => $"{Advice} with {options.AskAgainName}.",
            _ => null,
        };
    }

    private void Report(Job job, JobStage stage, string? message) =>
        Receiver?.Report(new JobProgress(workflow.Id, runId, job.Id, stage, message));
}
