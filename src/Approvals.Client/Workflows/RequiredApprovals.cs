using Approvals.Client.Starting;

namespace Approvals.Client.Workflows;

/// <summary>Holds a job back until all approvals that it depends on are valid at the same time.</summary>
/// <param name="askAgain">Runs the job of a lapsed approval again.</param>
/// <param name="end">Reports that an approval job has failed after its success.</param>
internal sealed class RequiredApprovals(
    IReadOnlyDictionary<string, Job> jobs,
    ApprovalJobs gates,
    ApprovalDemand demand,
    JobRuns runs,
    ApprovalSubjects subjects,
    ApprovalChecks checks,
    Func<ApprovalLapse, Task<JobResult>> askAgain,
    Func<Job, JobResult, Task> end)
{
    /// <summary>How often one job asks again for expired approvals. Short-lived approvals might never be valid together.</summary>
    public const int MaxRenewals = 3;

    /// <summary>
    /// Starts a job under all approvals that it depends on, and asks again for those that are expired, outdated or used. An approval
    /// can expire while another is requested again, so every renewal is followed by a check of all of them.
    /// </summary>
    /// <param name="uses">Null for an approval job, which only checks the approvals before it.</param>
    /// <param name="dependencies">The results of the job's direct dependencies. Renewed approvals are replaced.</param>
    /// <param name="requests">Receives the ID of the request of each approval job.</param>
    /// <returns>The ID of a job that prevents the job from starting; null if all approvals were valid in one check.</returns>
    public async Task<string?> FindInvalidAsync(
        Job job, JobUses? uses, Dictionary<string, JobResult> dependencies, Dictionary<string, Guid> requests)
    {
        var renewals = 0;
        var waits = new Dictionary<Guid, StartWait>();
        while (true)
        {
            var approvals = new List<GrantedApproval>();
            if (await FindFailedAsync(job, uses is null ? null : job, approvals, dependencies).ConfigureAwait(false) is { } failed)
                return failed;
            foreach (var approval in approvals)
                requests[approval.Job.Id] = ApprovalOutput.Of(approval.Result).ApprovalId;

            var invalid = await (uses is null ? checks.CheckAsync(approvals) : checks.StartAsync(approvals, uses)).ConfigureAwait(false);
            // Asking for the next approval starts nothing.
            invalid.RemoveAll(lapse => lapse.IsFrozen && uses is null);
            if (invalid.Count == 0)
                return null;

            // A change during one approval's wait also concerns the other approvals that cover the job.
            var hasChanged = approvals.Exists(approval => approval.Change is not null);
            foreach (var approval in approvals.Where(one => checks.IsUnused(one) || (hasChanged && subjects.Covers(one.Job, job))))
                subjects.Forget(approval.Result);
            if (invalid.Find(lapse => !lapse.IsRenewable) is { } final)
                return await FailAsync(final.Approval, final.Failure).ConfigureAwait(false);

            var lapsed = invalid.FindAll(lapse => !lapse.IsTemporary);
            if (lapsed.Count == 0 && await WatchAsync(job, () => checks.WaitAsync(invalid[0], waits)).ConfigureAwait(false) is { } failure)
                return await FailAsync(invalid[0].Approval, failure).ConfigureAwait(false);
            if (lapsed.Count > 0 && renewals++ == MaxRenewals)
                return await FailAsync(lapsed[0].Approval, TooManyRenewals(job, lapsed[0])).ConfigureAwait(false);
            runs.Renew(lapsed, askAgain);
        }
    }

    /// <summary>Waits for the newest result of each approval, and only then compares the files.</summary>
    /// <param name="next">The job, unless it is an approval job.</param>
    /// <param name="approvals">Receives the approvals.</param>
    /// <returns>The ID of a job that did not succeed; null if all did.</returns>
    private async Task<string?> FindFailedAsync(
        Job job, Job? next, List<GrantedApproval> approvals, Dictionary<string, JobResult> dependencies)
    {
        var comparisons = new List<Func<GrantedApproval>>();
        foreach (var gate in demand.RequiredBy(job.Id).Select(id => jobs[id]))
        {
            var run = runs.Of(gate.Id);
            var result = await (run.IsCompleted ? run : WatchAsync(job, () => run)).ConfigureAwait(false);
            if (result.Status != JobStatus.Succeeded)
                return gate.Id;
            if (!gates.IsApproved(gate, result))
                continue;
            var sources = await runs.ResultsOfAsync(ContextReferences.SourcesOf(gate)).ConfigureAwait(false);
            if (JobRuns.FirstUnsuccessful(sources) is { } failed)
                return failed;
            comparisons.Add(() => new GrantedApproval(gate, run, result, subjects.ChangeSince(gate, result, sources, next)));
            if (dependencies.ContainsKey(gate.Id))
                dependencies[gate.Id] = result;
            // A job that reads an approved value from its source must get the output that was compared.
            foreach (var source in sources.Where(source => dependencies.ContainsKey(source.Key)))
                dependencies[source.Key] = source.Value;
        }

        approvals.AddRange(comparisons.Select(compare => compare()));
        return null;
    }

    /// <summary>Notices if the files of the job's granted approvals change during a wait of any kind.</summary>
    private async Task<T> WatchAsync<T>(Job job, Func<Task<T>> wait)
    {
        Action? endWait = null;
        foreach (var gate in demand.RequiredBy(job.Id).Select(id => jobs[id]))
        {
            var run = runs.Of(gate.Id);
            var result = run.IsCompletedSuccessfully ? await run.ConfigureAwait(false) : null;
            if (result?.Status == JobStatus.Succeeded && gates.IsApproved(gate, result))
                endWait += subjects.BeginWait(gate, result);
        }

        var outcome = await wait().ConfigureAwait(false);
        endWait?.Invoke();
        return outcome;
    }

    private static JobResult TooManyRenewals(Job job, ApprovalLapse lapse)
    {
        var advice = lapse.Cause == ApprovalLapse.Expiration ? " Increase validForMs." : "";
        var reason = $"{lapse.Failure.Reason} The approvals for '{job.Id}' were requested again {MaxRenewals} times, "
            + $"but were never all valid at the same time.{advice}";
        return lapse.Failure with { Reason = reason };
    }

    private async Task<string> FailAsync(GrantedApproval approval, JobResult failure)
    {
        if (runs.TryFail(approval, failure))
            await end(approval.Job, failure).ConfigureAwait(false);
        return approval.Job.Id;
    }
}
