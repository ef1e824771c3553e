using System.Diagnostics;
using System.Text.Json;
using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>One call of <see cref="WorkflowOrchestrator.ExecuteAsync"/>. Runs each job after its dependencies.</summary>
internal sealed class WorkflowRun : IDisposable
{
    private const string MissingHandler = "The approval cannot be checked, because the job's handler did not call ApprovalJobHandler.";
    private const string NothingRan = "Nothing ran, because the journal belongs to a finished run. To run again, use a new journal file.";

    private readonly Workflow workflow;
    private readonly RunJournal journal;
    private readonly IReadOnlyDictionary<string, IJobHandler> handlers;
    private readonly WorkflowOptions options;
    private readonly Dictionary<string, Job> jobs;
    private readonly ApprovalJobs gates;
    private readonly ApprovalScopes scopes;
    private readonly ApprovalDemand demand;
    private readonly ApprovalResults approvalResults;
    private readonly ResultReporter reporter;
    private readonly JobRuns runs;
    private readonly OutputFiles outputFiles;
    private readonly ApprovalSubjects subjects;
    private readonly RequiredApprovals approvals;

    /// <summary>True if every job has succeeded in an earlier process.</summary>
    private readonly bool isFinished;

    /// <summary>Cancelled when the journal cannot be written, because the next process would run further jobs a second time.</summary>
    private readonly CancellationTokenSource stop;

    public WorkflowRun(
        Workflow workflow,
        RunJournal journal,
        IReadOnlyDictionary<string, IJobHandler> handlers,
        WorkflowOptions options,
        CancellationToken cancellationToken)
    {
        this.workflow = workflow;
        this.journal = journal;
        this.handlers = handlers;
        this.options = options;
        jobs = workflow.Jobs.ToDictionary(job => job.Id, StringComparer.Ordinal);
        isFinished = jobs.Keys.All(journal.Restored.Succeeded.ContainsKey);
        gates = new ApprovalJobs(handlers);
        demand = new ApprovalDemand(workflow);
        demand.Plan(gates.Contains);
        approvalResults = new ApprovalResults(workflow, gates.Contains);
        stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        journal.OnWriteFailure = stop.Cancel;
        runs = new JobRuns(stop.Token);
        outputFiles = new OutputFiles(workflow.Jobs, handlers, journal, stop.Token);
        subjects = new ApprovalSubjects(jobs, handlers, approvalResults, outputFiles, journal, stop.Token);
        reporter = new ResultReporter(approvalResults, gates, ReportRunning, stop.Token);
        var checks = new ApprovalChecks(gates, journal, reporter, ReportRunning, options.AskAgain, stop.Token);
        approvals = new RequiredApprovals(jobs, gates, demand, runs, subjects, checks, AskAgainAsync, EndAsync);
        scopes = new ApprovalScopes(workflow, journal, gates, demand, approvalResults, subjects)
        {
            AskAgain = options.AskAgain,
            IsOwn = reporter.IsOwn,
        };
    }

    public async Task<IReadOnlyDictionary<string, JobResult>> ExecuteAsync()
    {
        // Nobody is asked, and no concurrency group is freed, while an earlier command is still running.
        if (journal.MayBeResumed)
            await new EarlierAttempts(workflow, journal).WaitAsync(ReportRunning, stop.Token).ConfigureAwait(false);
        foreach (var job in workflow.Jobs.Where(job => journal.Find(job.Id) is not null))
            demand.Start(job.Id);
        foreach (var record in journal.Restored.Succeeded.Values)
            approvalResults.Use(record.Job, record.Approvals);
        foreach (var job in workflow.Jobs.Where(job => gates.Contains(job) && !scopes.GatesJobs(job)))
            ReportRunning(job, "warning: this approval gates no job. Add it to the 'dependencies' of the jobs it is for.");
        var first = workflow.InOrder().Select(job => runs.Start(job.Id, () => RunAsync(job))).ToList();

        var reports = workflow.InOrder().Zip(first, ReportResultAsync);
        try
        {
            // A job that runs again does so for one of these, which waits for it.
            await Task.WhenAll([.. first, .. reports]).ConfigureAwait(false);
        }
        finally
        {
            await reporter.FinishAsync().ConfigureAwait(false);
        }

        return await runs.ResultsOfAsync(workflow.Jobs.Select(job => job.Id)).ConfigureAwait(false);
    }

    /// <summary>Cancels the run if this process has started a command that has not ended.</summary>
    public bool TryStopCommands()
    {
        if (!journal.Current.Open.Values.Except(journal.Restored.Open.Values).Any())
            return false;
        _ = stop.CancelAsync();
        return true;
    }

    public void Dispose()
    {
        stop.Dispose();
        demand.Dispose();
    }

    private async Task ReportResultAsync(Job job, Task firstRun)
    {
        // Only its run shows whether another handler wraps an approval.
        if (!gates.IsDirect(job))
            await firstRun.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (gates.HasHandler(job))
            await reporter.ReportAsync(job, runs.Of, subjects.InterruptedUnder(job)).ConfigureAwait(false);
    }

    private async Task<JobResult> RunAsync(Job job)
    {
        foreach (var id in job.Dependencies)
            await runs.Of(id).ConfigureAwait(false);
        // On a stack of its own, because the jobs of a long chain would otherwise share one.
        await Task.Yield();
        if (journal.Find(job.Id) is not { } recorded)
            return await StartAsync(job).ConfigureAwait(false);
        if (gates.IsApproved(job, recorded) && !await CanCheckAsync(job).ConfigureAwait(false))
            return await EndAsync(job, JobResult.Failure(MissingHandler)).ConfigureAwait(false);
        Report(job, JobStage.Restored, isFinished && job.Id == workflow.Jobs[^1].Id ? NothingRan : null);
        return recorded;
    }

    private async Task<bool> CanCheckAsync(Job gate)
    {
        if (gates.HasHandler(gate) || isFinished)
            return true;
        var run = new JobRun(workflow.Id, journal.RunId, gate, await runs.ResultsOfAsync(gate.Dependencies).ConfigureAwait(false));
        return await scopes.TryFindHandlerAsync(handlers[gate.Type], run, stop.Token).ConfigureAwait(false);
    }

    private async Task<JobResult> StartAsync(Job job)
    {
        var uses = gates.Contains(job) ? null : new JobUses(job.Id, reporter);
        var requests = new Dictionary<string, Guid>(StringComparer.Ordinal);
        JobStatus? status = null;
        try
        {
            var result = await StartAsync(job, uses, requests).ConfigureAwait(false);
            status = result.Status;
            return result;
        }
        finally
        {
            uses?.End(requests.Values, status);
        }
    }

    /// <param name="requests">Receives the request of each approval job that the job depends on.</param>
    private async Task<JobResult> StartAsync(Job job, JobUses? uses, Dictionary<string, Guid> requests)
    {
        var results = await runs.ResultsOfAsync(job.Dependencies).ConfigureAwait(false);
        // Nobody is asked again for a job that cannot start anyway.
        if (JobRuns.FirstUnsuccessful(results) is null)
        {
            foreach (var id in job.Dependencies)
                results[id] = await CurrentAsync(id).ConfigureAwait(false);
        }

        var missing = JobRuns.FirstUnsuccessful(results);
        missing ??= await approvals.FindInvalidAsync(job, uses, results, requests).ConfigureAwait(false);
        if (missing is not null)
            return await EndAsync(job, new JobResult(JobStatus.Skipped, $"'{missing}' did not succeed.")).ConfigureAwait(false);

        stop.Token.ThrowIfCancellationRequested();
        demand.Start(job.Id);
        approvalResults.Use(job.Id, requests);
        Report(job, JobStage.Started, null);
        var result = await RunAndRecordAsync(job, results, requests).ConfigureAwait(false);
        return await EndAsync(job, result).ConfigureAwait(false);
    }

    private async Task<JobResult> RunAndRecordAsync(Job job, Dictionary<string, JobResult> dependencies, Dictionary<string, Guid> requests)
    {
        JsonElement? wrapped = null;
        var run = new JobRun(workflow.Id, journal.RunId, job, dependencies)
        {
            Reporter = message => ReportRunning(job, message),
            Attempt = new CommandAttempt(journal, job, requests),
            AsApproval = (handler, inner) => scopes.Open(job, handler, inner),
            OnApproved = gates.IsDirect(job) ? null : output => wrapped = output,
        };
        var result = await HandleAsync(run).ConfigureAwait(false);
        if (result.Status != JobStatus.Succeeded)
        {
            await run.Attempt.FailAsync(stop.Token).ConfigureAwait(false);
            return result;
        }

        var success = new SuccessRecord(job.Id, result.Output, requests) { WrappedOutput = wrapped };
        // Reading large files takes time, in which the process can be killed.
        journal.Append(success);
        outputFiles.Record(job, success);
        return result with { WrappedOutput = wrapped };
    }

    private Task<JobResult> AskAgainAsync(ApprovalLapse lapse)
    {
        Report(lapse.Approval.Job, JobStage.Running, $"{lapse.Cause}; requesting it again");
        return StartAsync(lapse.Approval.Job);
    }

    /// <summary>The result of a dependency. If its handler says that it is outdated, the job runs again, once for all dependents.</summary>
    private async Task<JobResult> CurrentAsync(string id)
    {
        var run = runs.Of(id);
        var result = await run.ConfigureAwait(false);
        var handler = handlers[jobs[id].Type];
        if (result.Status != JobStatus.Succeeded || gates.IsApproved(jobs[id], result) || handler.StillCounts(result))
            return result;
        // The new result is not tested again, because a handler whose results never last would run forever.
        return await runs.Restart(id, run, () => StartAsync(jobs[id])).ConfigureAwait(false);
    }

    private async Task<JobResult> HandleAsync(JobRun run)
    {
        using var activity = Telemetry.Source.StartActivity("job " + run.Job.Id);
        JobResult result;
        try
        {
            result = await handlers[run.Job.Type].RunAsync(run, stop.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is not OperationCanceledException || !stop.IsCancellationRequested)
        {
            result = JobResult.Of(failure);
        }

        activity?.SetStatus(result.Status == JobStatus.Succeeded ? ActivityStatusCode.Ok : ActivityStatusCode.Error, result.Reason);
        return result;
    }

    private async Task<JobResult> EndAsync(Job job, JobResult result)
    {
        var stage = result.Status switch
        {
            JobStatus.Succeeded => JobStage.Succeeded,
            JobStatus.Skipped => JobStage.Skipped,
            _ => JobStage.Failed,
        };
        Report(job, stage, HowToAskAgain(job, result) is { } advice ? $"{result.Reason?.TrimEnd('.')}. {advice}" : result.Reason);
        if (result.Status != JobStatus.Succeeded)
            await demand.BlockAsync(job.Id).ConfigureAwait(false);
        return result;
    }

    private string? HowToAskAgain(Job job, JobResult result)
    {
        if (options.JournalFile is null || result.Status != JobStatus.Failed || !gates.HasHandler(job))
            return null;
        const string Advice = "To ask again without repeating finished jobs, resume the run";
        return ApprovalOutput.Find(result) switch
        {
            _ when result.ErrorCode == ErrorCodes.Revoked => $"{Advice} with {options.AskAgainName}.",
            _ when result.ErrorCode is not null => null,
            { Outcome: ApprovalStatus.Rejected, Cause: DecisionCauses.Timeout } => $"{Advice}.",
            { Outcome: not ApprovalStatus.Approved, SupersededBy: null } => $"{Advice} with {options.AskAgainName}.",
            _ => null,
        };
    }

    private void ReportRunning(Job job, string message) => Report(job, JobStage.Running, message);

    private void Report(Job job, JobStage stage, string? message) =>
        options.Progress?.Report(new JobProgress(workflow.Id, journal.RunId, job.Id, stage, message));
}
