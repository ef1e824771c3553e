using System.Diagnostics;

namespace Approvals.Client.Workflows;

/// <summary>One call of <see cref="WorkflowOrchestrator.ExecuteAsync"/>. Runs each job after its dependencies.</summary>
internal sealed class WorkflowRun : IDisposable
{
    private readonly Workflow workflow;
    private readonly RunJournal journal;
    private readonly IReadOnlyDictionary<string, IJobHandler> handlers;
    private readonly IProgress<JobProgress>? progress;
    private readonly Dictionary<string, Job> jobs;
    private readonly ApprovalDemand demand;
    private readonly ApprovalResults approvalResults;
    private readonly ResultReporter reporter;
    private readonly JobRuns runs;
    private readonly ApprovalSubjects subjects;
    private readonly RequiredApprovals approvals;

    /// <summary>Cancelled when the journal cannot be written, because the next process would run further jobs a second time.</summary>
    private readonly CancellationTokenSource stop;

    public WorkflowRun(
        Workflow workflow,
        RunJournal journal,
        IReadOnlyDictionary<string, IJobHandler> handlers,
        IProgress<JobProgress>? progress,
        CancellationToken cancellationToken)
    {
        this.workflow = workflow;
        this.journal = journal;
        this.handlers = handlers;
        this.progress = progress;
        jobs = workflow.Jobs.ToDictionary(job => job.Id, StringComparer.Ordinal);
        demand = new ApprovalDemand(workflow, job => handlers[job.Type] is IExpiringJobHandler);
        approvalResults = new ApprovalResults(workflow, IsApproval);
        stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        runs = new JobRuns(stop.Token);
        subjects = new ApprovalSubjects(jobs, handlers, approvalResults, journal, stop.Token);
        reporter = new ResultReporter(approvalResults, handlers, ReportRunning, stop.Token);
        var checks = new ApprovalChecks(handlers, journal, reporter, ReportRunning, stop.Token);
        approvals = new RequiredApprovals(jobs, demand, runs, subjects, checks, AskAgainAsync, EndAsync);
    }

    public async Task<IReadOnlyDictionary<string, JobResult>> ExecuteAsync()
    {
        foreach (var job in workflow.Jobs.Where(job => journal.Find(job.Id) is not null))
            demand.Start(job.Id);
        foreach (var record in journal.Restored)
            approvalResults.Use(record.Job, record.Approvals ?? new Dictionary<string, Guid>(StringComparer.Ordinal));
        foreach (var id in approvalResults.ApprovalJobs.Where(id => !GatesJobs(id)))
            Report(jobs[id], JobStage.Running, "warning: this approval gates no job. Add it to the 'dependencies' of the jobs it is for.");
        var first = workflow.InOrder().Select(job => runs.Start(job.Id, () => RunAsync(job))).ToList();

        var reports = approvalResults.ApprovalJobs.Select(id => reporter.ReportAsync(jobs[id], runs.Of));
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

    public void Dispose()
    {
        stop.Dispose();
        demand.Dispose();
    }

    private async Task<JobResult> RunAsync(Job job)
    {
        foreach (var id in job.Dependencies)
            await runs.Of(id).ConfigureAwait(false);
        // On a stack of its own, because the jobs of a long chain would otherwise share one.
        await Task.Yield();
        if (journal.Find(job.Id) is not { } recorded)
            return await StartAsync(job).ConfigureAwait(false);
        Report(job, JobStage.Restored, null);
        return recorded;
    }

    private async Task<JobResult> StartAsync(Job job)
    {
        var uses = IsApproval(job) ? null : new JobUses(job.Id, reporter);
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
        var run = new JobRun(workflow.Id, journal.RunId, job, results)
        {
            Reporter = message => Report(job, JobStage.Running, message),
            Unneeded = demand.Unneeded(job.Id),
            Scope = ScopeOf(job),
        };
        if (run.Scope.Commands.Coverage is { } coverage)
            run.Report(coverage);
        var result = await HandleAsync(run).ConfigureAwait(false);
        if (result.Status == JobStatus.Succeeded)
            Record(job, result, requests);
        return await EndAsync(job, result).ConfigureAwait(false);
    }

    /// <summary>Any handler gets a scope, because it may wrap an <see cref="ApprovalJobHandler"/>.</summary>
    private ApprovalScope ScopeOf(Job job) => new(journal.Collector, subjects.CommandsOf(job))
    {
        IsCollectedLater = IsApproval(job) && GatesJobs(job.Id),
        EarlierGates = workflow.Jobs.IntersectBy(demand.RequiredBy(job.Id), gate => gate.Id, StringComparer.Ordinal),
        IsOwn = reporter.IsOwn,
        MayHaveEarlierRequest = journal.IsOfEarlierVersion && journal.Find(job.Id) is null,
    };

    private bool IsApproval(Job job) => handlers[job.Type] is ApprovalJobHandler;

    private bool GatesJobs(string approvalJob) =>
        approvalResults.CoveredBy(approvalJob).Count > 0
        || workflow.Jobs.Any(job => !IsApproval(job) && demand.RequiredBy(job.Id).Contains(approvalJob, StringComparer.Ordinal));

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
        if (result.Status != JobStatus.Succeeded || handler is IExpiringJobHandler || handler.StillCounts(result))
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

    private void Record(Job job, JobResult result, Dictionary<string, Guid> requests)
    {
        try
        {
            journal.Append(job.Id, result, requests);
        }
        catch (IOException)
        {
            stop.Cancel();
            throw;
        }
    }

    private async Task<JobResult> EndAsync(Job job, JobResult result)
    {
        var stage = result.Status switch
        {
            JobStatus.Succeeded => JobStage.Succeeded,
            JobStatus.Skipped => JobStage.Skipped,
            _ => JobStage.Failed,
        };
        Report(job, stage, result.Reason);
        if (result.Status != JobStatus.Succeeded)
            await demand.BlockAsync(job.Id).ConfigureAwait(false);
        return result;
    }

    private void ReportRunning(Job job, string message) => Report(job, JobStage.Running, message);

    private void Report(Job job, JobStage stage, string? message) =>
        progress?.Report(new JobProgress(workflow.Id, journal.RunId, job.Id, stage, message));
}
