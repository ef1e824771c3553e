using System.Collections.Concurrent;
using System.Diagnostics;

namespace Approvals.Client.Workflows;

/// <summary>One call of <see cref="WorkflowOrchestrator.ExecuteAsync"/>.</summary>
internal sealed class WorkflowRun(
    Workflow workflow,
    RunJournal journal,
    IReadOnlyDictionary<string, IJobHandler> handlers,
    IProgress<JobProgress>? progress,
    CancellationToken cancellationToken) : IDisposable
{
    /// <summary>How often one job asks again for expired approvals. Short-lived approvals might never be valid together.</summary>
    public const int MaxRenewals = 3;

    private const int MaxCheckPasses = 3;

    /// <summary>If concurrent checks take longer, as in an outage, the first answer can be outdated when the last arrives.</summary>
    private static readonly TimeSpan MaxCheckAge = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, Job> jobs = workflow.Jobs.ToDictionary(job => job.Id, StringComparer.Ordinal);
    private readonly ApprovalDemand demand = new(workflow, job => handlers[job.Type] is IExpiringJobHandler);
    private readonly ApprovalResults approvalResults = new(workflow, job => handlers[job.Type] is ApprovalJobHandler);

    /// <summary>The commands of each approval job as its first job found them. The jobs can change the files themselves.</summary>
    private readonly ConcurrentDictionary<string, Lazy<CoveredCommands>> commands = new(StringComparer.Ordinal);

    /// <summary>The runs of the approval jobs whose approvals this process has collected.</summary>
    private readonly ConcurrentDictionary<Task<JobResult>, bool> collected = new();

    private readonly Lock gate = new();

    /// <summary>The newest run of each job.</summary>
    private readonly Dictionary<string, Task<JobResult>> runs = new(StringComparer.Ordinal);

    /// <summary>Cancelled when the journal cannot be written, because the next process would run further jobs a second time.</summary>
    private readonly CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

    public async Task<IReadOnlyDictionary<string, JobResult>> ExecuteAsync()
    {
        foreach (var job in workflow.Jobs.Where(job => journal.Find(job.Id) is not null))
            demand.Start(job.Id);
        foreach (var record in journal.Restored)
            approvalResults.Use(record.Job, record.Approvals ?? new Dictionary<string, Guid>(StringComparer.Ordinal));
        foreach (var id in approvalResults.ApprovalJobs.Where(id => !GatesJobs(id)))
            Report(jobs[id], JobStage.Running, "warning: this approval gates no job. Add it to the 'dependencies' of the jobs it is for.");
        var first = new List<Task<JobResult>>();
        foreach (var job in workflow.InOrder())
        {
            lock (gate)
                first.Add(runs[job.Id] = Task.Run(() => RunAsync(job), stop.Token));
        }

        // A job that runs again does so for one of these, which waits for it.
        await Task.WhenAll([.. first, .. approvalResults.ApprovalJobs.Select(ReportResultsAsync)]).ConfigureAwait(false);
        return await ResultsOfAsync(workflow.Jobs.Select(job => job.Id)).ConfigureAwait(false);
    }

    public void Dispose()
    {
        stop.Dispose();
        demand.Dispose();
    }

    private Task<JobResult> RunOf(string id)
    {
        lock (gate)
            return runs[id];
    }

    private async Task<Dictionary<string, JobResult>> ResultsOfAsync(IEnumerable<string> ids)
    {
        var results = new Dictionary<string, JobResult>(StringComparer.Ordinal);
        foreach (var id in ids)
            results[id] = await RunOf(id).ConfigureAwait(false);
        return results;
    }

    private async Task<JobResult> RunAsync(Job job)
    {
        foreach (var id in job.Dependencies)
            await RunOf(id).ConfigureAwait(false);
        // On a stack of its own, because the jobs of a long chain would otherwise share one.
        await Task.Yield();
        if (journal.Find(job.Id) is not { } recorded)
            return await StartAsync(job).ConfigureAwait(false);
        Report(job, JobStage.Restored, null);
        return recorded;
    }

    private async Task<JobResult> StartAsync(Job job)
    {
        var results = await ResultsOfAsync(job.Dependencies).ConfigureAwait(false);
        // Nobody is asked again for a job that cannot start anyway.
        if (FirstUnsuccessful(results) is null)
        {
            foreach (var id in job.Dependencies)
                results[id] = await CurrentAsync(id).ConfigureAwait(false);
        }

        var requests = new Dictionary<string, Guid>(StringComparer.Ordinal);
        if ((FirstUnsuccessful(results) ?? await FindInvalidApprovalAsync(job, results, requests).ConfigureAwait(false)) is { } missing)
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
    private ApprovalScope ScopeOf(Job job) => new(journal.Collector, CommandsOf(job))
    {
        IsCollectedLater = IsApproval(job) && GatesJobs(job.Id),
        MayHaveEarlierRequest = journal.IsOfEarlierVersion && journal.Find(job.Id) is null,
    };

    private CoveredCommands CommandsOf(Job job)
    {
        var covered = (IsApproval(job) ? approvalResults.CoveredBy(job.Id) : []).Select(id => (Job: jobs[id], By: handlers[jobs[id].Type]));
        var described = covered.Select(one => (one.Job.Id, one.By.Describe(one.Job), (one.By as IFileJobHandler)?.DigestOfFiles(one.Job)));
        var withFiles = covered.Where(one => one.By is IFileJobHandler).GroupBy(one => (IFileJobHandler)one.By, one => one.Job);
        var pins = withFiles.Select(group => group.Key.Pin(group, stop.Token)).OfType<JobPins>().SingleOrDefault();
        // The result of another handler can lapse during the wait, and its job then runs again.
        return new(described, pins, id => handlers[jobs[id].Type] is IFileJobHandler && journal.Find(id) is not null);
    }

    private bool IsUnused(Granted approval) => !collected.ContainsKey(approval.Run);

    private bool IsApproval(Job job) => handlers[job.Type] is ApprovalJobHandler;

    private bool GatesJobs(string approvalJob) =>
        approvalResults.CoveredBy(approvalJob).Count > 0
        || workflow.Jobs.Any(job => !IsApproval(job) && demand.RequiredBy(job.Id).Contains(approvalJob, StringComparer.Ordinal));

    private static string? FirstUnsuccessful(Dictionary<string, JobResult> results) =>
        results.FirstOrDefault(result => result.Value.Status != JobStatus.Succeeded).Key;

    /// <summary>
    /// Collects and checks all approvals that a job depends on, and asks again for those that are expired, outdated or used. An approval
    /// can expire while another is requested again, so every renewal is followed by a check of all of them.
    /// </summary>
    /// <param name="dependencies">The results of the job's direct dependencies. Renewed approvals are replaced.</param>
    /// <param name="requests">Receives the ID of the request of each approval job.</param>
    /// <returns>The ID of a job that prevents the job from starting; null if all approvals were valid in one check.</returns>
    private async Task<string?> FindInvalidApprovalAsync(
        Job job, Dictionary<string, JobResult> dependencies, Dictionary<string, Guid> requests)
    {
        for (var renewals = 0; ; renewals++)
        {
            var approvals = new List<Granted>();
            foreach (var id in demand.RequiredBy(job.Id))
            {
                var run = RunOf(id);
                var result = await run.ConfigureAwait(false);
                if (result.Status != JobStatus.Succeeded)
                    return id;
                var sources = await ResultsOfAsync(ContextReferences.SourcesOf(jobs[id])).ConfigureAwait(false);
                if (FirstUnsuccessful(sources) is { } failed)
                    return failed;
                approvals.Add(new Granted(jobs[id], run, result, ChangeSince(jobs[id], result, sources, isUsed: !IsApproval(job))));
                requests[id] = ApprovalOutput.Of(result).ApprovalId;
                if (dependencies.ContainsKey(id))
                    dependencies[id] = result;
                // A job that reads an approved value from its source must get the output that was compared.
                foreach (var source in sources.Where(source => dependencies.ContainsKey(source.Key)))
                    dependencies[source.Key] = source.Value;
            }

            var invalid = await CheckAsync(approvals).ConfigureAwait(false);
            if (invalid.Count == 0 && !IsApproval(job))
                invalid = await CollectAsync(approvals).ConfigureAwait(false);
            if (invalid.Count == 0)
                return null;
            if (invalid.Find(check => check.Failure.ErrorCode is not (ErrorCodes.Expired or ErrorCodes.AlreadyCollected)) is { } final)
                return await FailAsync(final.Approval, final.Failure).ConfigureAwait(false);
            if (renewals == MaxRenewals)
            {
                var advice = invalid[0].Cause == Lapse.Expiration ? " Increase validForMs." : "";
                var reason = $"{invalid[0].Failure.Reason} The approvals for '{job.Id}' were requested again {MaxRenewals} times, "
                    + $"but were never all valid at the same time.{advice}";
                return await FailAsync(invalid[0].Approval, invalid[0].Failure with { Reason = reason }).ConfigureAwait(false);
            }

            // The files can change while approvers decide again.
            foreach (var approval in invalid.Select(lapse => lapse.Approval).Union(approvals.Where(IsUnused)))
                commands.TryRemove(approval.Job.Id, out _);
            Renew(invalid);
        }
    }

    /// <returns>Null if the approval is for what would run now.</returns>
    private string? ChangeSince(Job job, JobResult approval, Dictionary<string, JobResult> sources, bool isUsed)
    {
        if (ContextReferences.HaveChanged(job, approval, sources))
            return "the approval is for an earlier output";
        if (!isUsed || ApprovalOutput.Of(approval).CommandsHash is not { } approved)
            return null;
        var current = commands.GetOrAdd(job.Id, _ => new(() => CommandsOf(job))).Value;
        return approved == current.Hash ? null : "the approval is for other commands or files";
    }

    /// <summary>Collects the approvals that have passed their check, and checks them again if that needed a call.</summary>
    private async Task<List<Lapse>> CollectAsync(List<Granted> approvals)
    {
        var unused = approvals.FindAll(IsUnused);
        foreach (var approval in unused)
        {
            var handler = (IExpiringJobHandler)handlers[approval.Job.Type];
            if (await handler.CollectAsync(approval.Result, journal.Collector, stop.Token).ConfigureAwait(false) is { } refusal)
                return [new Lapse(approval, refusal, "another run has used the approval")];
        }

        var invalid = unused.Count == 0 ? [] : await CheckAsync(approvals).ConfigureAwait(false);
        foreach (var approval in invalid.Count == 0 ? unused : [])
            collected[approval.Run] = true;
        return invalid;
    }

    private async Task<List<Lapse>> CheckAsync(List<Granted> approvals)
    {
        for (var pass = 1; ; pass++)
        {
            var startedAt = TimeProvider.System.GetTimestamp();
            var checks = await Task.WhenAll(approvals.Select(FindLapseAsync)).ConfigureAwait(false);
            var invalid = checks.OfType<Lapse>().ToList();
            var isFresh = approvals.Count < 2 || TimeProvider.System.GetElapsedTime(startedAt) < MaxCheckAge;
            if (invalid.Count > 0 || isFresh || pass == MaxCheckPasses)
                return invalid;
        }
    }

    private async Task<Lapse?> FindLapseAsync(Granted approval)
    {
        var handler = (IExpiringJobHandler)handlers[approval.Job.Type];
        var failure = await handler.CheckAsync(approval.Result, stop.Token).ConfigureAwait(false);
        // An approval of other values is requested again like an expired one. A revocation still stops the job.
        if (failure is null && approval.Change is not null)
            failure = JobResult.Failure("An approved output or command has changed.") with { ErrorCode = ErrorCodes.Expired };
        return failure is null ? null : new Lapse(approval, failure, approval.Change ?? Lapse.Expiration);
    }

    /// <summary>Replaces the runs under one lock, so that a renewed approval waits for the renewed approvals that it depends on.</summary>
    private void Renew(List<Lapse> lapses)
    {
        lock (gate)
        {
            // Another job may have started the renewal already.
            foreach (var lapse in lapses.Where(lapse => runs[lapse.Approval.Job.Id] == lapse.Approval.Run))
                runs[lapse.Approval.Job.Id] = Task.Run(() => AskAgainAsync(lapse.Approval.Job, lapse.Cause), stop.Token);
        }
    }

    private Task<JobResult> AskAgainAsync(Job approval, string cause)
    {
        Report(approval, JobStage.Running, $"{cause}; requesting it again");
        return StartAsync(approval);
    }

    /// <summary>Replaces the success of an approval job with a failure, unless another job has replaced it already.</summary>
    private async Task<string> FailAsync(Granted approval, JobResult failure)
    {
        lock (gate)
        {
            if (runs[approval.Job.Id] != approval.Run)
                return approval.Job.Id;
            runs[approval.Job.Id] = Task.FromResult(failure);
        }

        await EndAsync(approval.Job, failure).ConfigureAwait(false);
        return approval.Job.Id;
    }

    /// <summary>The result of a dependency. If its handler says that it is outdated, the job runs again, once for all dependents.</summary>
    private async Task<JobResult> CurrentAsync(string id)
    {
        var run = RunOf(id);
        var result = await run.ConfigureAwait(false);
        var handler = handlers[jobs[id].Type];
        if (result.Status != JobStatus.Succeeded || handler is IExpiringJobHandler || handler.StillCounts(result))
            return result;
        lock (gate)
        {
            if (runs[id] == run)
                runs[id] = Task.Run(() => StartAsync(jobs[id]), stop.Token);
            run = runs[id];
        }

        // The new result is not tested again, because a handler whose results never last would run forever.
        return await run.ConfigureAwait(false);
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

    private Task ReportResultsAsync(string id) => new ResultReporter(approvalResults, stop.Token).ReportAsync(
        id, (ApprovalJobHandler)handlers[jobs[id].Type], RunOf, warning => Report(jobs[id], JobStage.Running, warning));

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

    private void Report(Job job, JobStage stage, string? message) =>
        progress?.Report(new JobProgress(workflow.Id, journal.RunId, job.Id, stage, message));

    /// <summary>An approval job that has succeeded.</summary>
    /// <param name="Change">Says why the approval is not for what would run now; null if it is.</param>
    private sealed record Granted(Job Job, Task<JobResult> Run, JobResult Result, string? Change);

    /// <summary>An approval that did not pass its check.</summary>
    /// <param name="Cause">Says why the approval is requested again, if it is.</param>
    private sealed record Lapse(Granted Approval, JobResult Failure, string Cause)
    {
        public const string Expiration = "the approval has expired";
    }
}
