using System.Collections.Concurrent;
using System.Diagnostics;

namespace Approvals.Client.Workflows;

/// <summary>
/// Runs workflows. Each job starts as soon as all jobs that it depends on have succeeded; jobs that do not depend on each other run at the same time.
/// When a job fails, such as an approval that is rejected, the jobs that depend on it are skipped and the others go on. An approval that has expired when a job
/// after it is about to start is asked for anew.
/// </summary>
/// <remarks>
/// With <see cref="WorkflowOptions.JournalFile"/> a run survives its process: run the same program again, and it continues. A job whose success is in the
/// journal does not run again, and no approval is asked for twice.
/// </remarks>
/// <param name="options">Null: no journal, and progress on the console.</param>
public sealed class WorkflowOrchestrator(WorkflowOptions? options = null)
{
    private readonly WorkflowOptions options = options ?? new WorkflowOptions();
    private readonly Dictionary<string, IJobHandler> handlers = new(StringComparer.Ordinal);

    /// <summary>Sets the handler for a type of jobs. It replaces the one that was set before.</summary>
    /// <param name="type">The <see cref="Job.Type"/>.</param>
    /// <param name="handler">Runs the jobs of this type. It must be safe for concurrent use.</param>
    public void RegisterHandler(string type, IJobHandler handler) => handlers[type] = handler;

    /// <summary>Sets a function as the handler for a type of jobs.</summary>
    /// <param name="type">The <see cref="Job.Type"/>.</param>
    /// <param name="handler">As <see cref="IJobHandler.RunAsync"/>.</param>
    public void RegisterHandler(string type, Func<JobRun, CancellationToken, Task<JobResult>> handler) => handlers[type] = new DelegateHandler(handler);

    /// <summary>Finds everything that is wrong with a workflow, without running any of it.</summary>
    /// <param name="workflow">The workflow to check.</param>
    /// <returns>A sentence for each thing that is wrong; empty when the workflow can run.</returns>
    public IReadOnlyList<string> Validate(Workflow workflow) =>
    [
        .. workflow.TextErrors,
        .. workflow.FindErrors(),
        .. workflow.Jobs.SelectMany(job => handlers.TryGetValue(job.Type, out var handler)
            ? handler.Validate(job).Select(error => $"Job '{job.Id}': {error}")
            : [$"Job '{job.Id}' has the type '{job.Type}', which has no registered handler."]),
    ];

    /// <summary>Runs all jobs and waits for them.</summary>
    /// <param name="workflow">The jobs.</param>
    /// <param name="runId">
    /// Identifies this run, and no other run of a workflow with this id. Null: the one of the journal, or a random one. Approvals are asked for once per run id,
    /// also without a journal.
    /// </param>
    /// <param name="cancellationToken">Cancels the running jobs. Their approvals stay pending, and a later run continues to wait for them.</param>
    /// <returns>The results of all jobs. A rejected approval is a result and throws nothing.</returns>
    /// <exception cref="InvalidWorkflowException">Something is wrong with the workflow; no job was started.</exception>
    /// <exception cref="IOException">
    /// The journal cannot be used, such as when another process uses it, or when the jobs were changed since it was begun; no job was started.
    /// </exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public async Task<WorkflowResult> ExecuteAsync(Workflow workflow, string? runId = null, CancellationToken cancellationToken = default)
    {
        if (Validate(workflow) is { Count: > 0 } errors)
            throw new InvalidWorkflowException(errors);
        using var journal = RunJournal.Open(options.JournalFile, workflow, runId);
        using var activity = Telemetry.Source.StartActivity("workflow " + workflow.Id);
        using var run = new Run(workflow, journal, handlers, options.Progress, cancellationToken);
        return new WorkflowResult(journal.RunId, await run.ExecuteAsync().ConfigureAwait(false));
    }

    /// <summary>One call of <see cref="ExecuteAsync"/>.</summary>
    private sealed class Run(
        Workflow workflow, RunJournal journal, IReadOnlyDictionary<string, IJobHandler> handlers, IProgress<JobProgress>? progress, CancellationToken cancellationToken) : IDisposable
    {
        private readonly Dictionary<string, Job> jobs = workflow.Jobs.ToDictionary(job => job.Id, StringComparer.Ordinal);

        /// <summary>For each job, the jobs with a revocable result on which it depends, directly or indirectly.</summary>
        private readonly Dictionary<string, string[]> revocable = new(StringComparer.Ordinal);

        /// <summary>The jobs that succeeded in this process, unlike those restored from the journal.</summary>
        private readonly ConcurrentDictionary<string, bool> executed = new(StringComparer.Ordinal);

        private readonly Lock gate = new();

        /// <summary>The newest run of each job.</summary>
        private readonly Dictionary<string, Task<JobResult>> runs = new(StringComparer.Ordinal);

        /// <summary>Cancelled when the journal cannot be written, because the next process would run further jobs a second time.</summary>
        private readonly CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

        public async Task<IReadOnlyDictionary<string, JobResult>> ExecuteAsync()
        {
            foreach (var job in workflow.InOrder())
            {
                var direct = job.Dependencies.Where(id => handlers[jobs[id].Type] is IRevocableJobHandler);
                revocable[job.Id] = [.. direct.Union(job.Dependencies.SelectMany(id => revocable[id]), StringComparer.Ordinal)];
            }

            var first = new List<Task<JobResult>>();
            foreach (var job in workflow.InOrder())
            {
                lock (gate)
                    first.Add(runs[job.Id] = Task.Run(() => RunAsync(job), stop.Token));
            }

            // A job that runs again does so for one of these, which waits for it.
            await Task.WhenAll(first).ConfigureAwait(false);
            var results = new Dictionary<string, JobResult>(StringComparer.Ordinal);
            foreach (var job in workflow.Jobs)
                results[job.Id] = await RunOf(job.Id).ConfigureAwait(false);
            return results;
        }

        public void Dispose() => stop.Dispose();

        private Task<JobResult> RunOf(string id)
        {
            lock (gate)
                return runs[id];
        }

        private async Task<JobResult> RunAsync(Job job)
        {
            foreach (var id in job.Dependencies)
                await RunOf(id).ConfigureAwait(false);
            // On a stack of its own, because the jobs of a long chain would otherwise share one.
            await Task.Yield();
            return journal.Find(job.Id) is { } recorded ? Ended(job, JobStage.Restored, recorded) : await StartAsync(job).ConfigureAwait(false);
        }

        private async Task<JobResult> StartAsync(Job job)
        {
            var results = new Dictionary<string, JobResult>(StringComparer.Ordinal);
            foreach (var id in job.Dependencies)
                results[id] = await RunOf(id).ConfigureAwait(false);
            // Nobody is asked again for a job that cannot start anyway.
            if (results.Values.All(result => result.Status == JobStatus.Succeeded))
            {
                foreach (var id in job.Dependencies)
                    results[id] = await CurrentAsync(id).ConfigureAwait(false);
            }

            if (results.Values.All(result => result.Status == JobStatus.Succeeded) && await FindRevokedAsync(job).ConfigureAwait(false) is { } revoked)
                return Ended(job, JobStage.Skipped, new JobResult(JobStatus.Skipped, $"'{revoked}' did not succeed."));
            if (results.FirstOrDefault(result => result.Value.Status != JobStatus.Succeeded).Key is { } missing)
                return Ended(job, JobStage.Skipped, new JobResult(JobStatus.Skipped, $"'{missing}' did not succeed."));

            stop.Token.ThrowIfCancellationRequested();
            Report(job, JobStage.Started, null);
            var result = await HandleAsync(new JobRun(workflow.Id, journal.RunId, job, results) { Reporter = message => Report(job, JobStage.Running, message) }).ConfigureAwait(false);
            if (result.Status == JobStatus.Succeeded)
            {
                Record(job, result);
                executed[job.Id] = true;
            }

            return Ended(job, result.Status == JobStatus.Succeeded ? JobStage.Succeeded : JobStage.Failed, result);
        }

        /// <summary>Rereads the approvals that a job depends on. A revoked approval fails its own job.</summary>
        /// <returns>The id of the first job whose approval was revoked or cannot be read; null if there is none.</returns>
        private async Task<string?> FindRevokedAsync(Job job)
        {
            foreach (var id in revocable[job.Id])
            {
                var result = await RunOf(id).ConfigureAwait(false);
                if (result.Status != JobStatus.Succeeded)
                    return id;
                // A job that waited only for this approval starts with the answer that the service has just given.
                if (job.Dependencies is [var only] && only == id && executed.ContainsKey(id))
                    continue;
                if (await RevocationOfAsync(jobs[id], result).ConfigureAwait(false) is not { } failure)
                    continue;
                lock (gate)
                    runs[id] = Task.FromResult(failure);
                Ended(jobs[id], JobStage.Failed, failure);
                return id;
            }

            return null;
        }

        private async Task<JobResult?> RevocationOfAsync(Job job, JobResult result)
        {
            try
            {
                return await ((IRevocableJobHandler)handlers[job.Type]).FindRevocationAsync(result, message => Report(job, JobStage.Running, message), stop.Token).ConfigureAwait(false);
            }
            catch (ApprovalsException unreadable)
            {
                return JobResult.Failure($"The approval could not be checked for a revocation: {ReasonOf(unreadable)}");
            }
        }

        /// <summary>The result of a job for one that is about to start. A job whose result counts no more runs again, once for all that wait for it.</summary>
        private async Task<JobResult> CurrentAsync(string id)
        {
            var run = RunOf(id);
            var result = await run.ConfigureAwait(false);
            if (result.Status != JobStatus.Succeeded || handlers[jobs[id].Type].StillCounts(result))
                return result;
            lock (gate)
            {
                if (runs[id] == run)
                    runs[id] = Task.Run(() => StartAsync(jobs[id]), stop.Token);
                run = runs[id];
            }

            // It is not judged again, because the clock here may be ahead of the one by which its handler has just found that it counts.
            return await run.ConfigureAwait(false);
        }

        private async Task<JobResult> HandleAsync(JobRun run)
        {
            using var activity = Telemetry.Source.StartActivity("job " + run.Job.Id);
            try
            {
                var result = await handlers[run.Job.Type].RunAsync(run, stop.Token).ConfigureAwait(false);
                activity?.SetStatus(result.Status == JobStatus.Succeeded ? ActivityStatusCode.Ok : ActivityStatusCode.Error, result.Reason);
                return result;
            }
            catch (Exception failure) when (failure is not OperationCanceledException || !stop.IsCancellationRequested)
            {
                var reason = ReasonOf(failure);
                activity?.SetStatus(ActivityStatusCode.Error, reason);
                return JobResult.Failure(reason);
            }
        }

        /// <summary>The messages of the exception and of its causes, because the first often says no more than that there is an inner one.</summary>
        private static string ReasonOf(Exception failure)
        {
            var reason = failure.Message;
            for (var cause = failure.InnerException; cause is not null; cause = cause.InnerException)
            {
                if (!reason.Contains(cause.Message, StringComparison.Ordinal))
                    reason += " " + cause.Message;
            }

            return reason;
        }

        private void Record(Job job, JobResult result)
        {
            try
            {
                journal.Append(job.Id, result);
            }
            catch (IOException)
            {
                stop.Cancel();
                throw;
            }
        }

        private JobResult Ended(Job job, JobStage stage, JobResult result)
        {
            Report(job, stage, result.Reason);
            return result;
        }

        private void Report(Job job, JobStage stage, string? message) => progress?.Report(new JobProgress(workflow.Id, journal.RunId, job.Id, stage, message));
    }

    private sealed class DelegateHandler(Func<JobRun, CancellationToken, Task<JobResult>> run) : IJobHandler
    {
        public Task<JobResult> RunAsync(JobRun job, CancellationToken cancellationToken) => run(job, cancellationToken);
    }
}
