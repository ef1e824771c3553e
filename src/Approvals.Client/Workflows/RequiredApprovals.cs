using Approvals.Client.Starting;

namespace Approvals.Client.Workflows;

/// <summary>Holds a job back until all approvals that it depends on are valid at the same time.</summary>
/// <param name="askAgain">Runs the job of a lapsed approval again.</param>
/// <param name="end">Reports that an approval job has failed after its success.</param>
internal sealed class RequiredApprovals(
    IReadOnlyDictionary<string, Job> jobs,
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
        var usesApprovals = uses is not null;
        var renewals = 0;
        var waits = new Dictionary<Guid, StartWait>();
        while (true)
        {
            var approvals = new List<GrantedApproval>();
            foreach (var id in demand.RequiredBy(job.Id))
            {
                var run = runs.Of(id);
                var result = await run.ConfigureAwait(false);
                if (result.Status != JobStatus.Succeeded)
                    return id;
                var sources = await runs.ResultsOfAsync(ContextReferences.SourcesOf(jobs[id])).ConfigureAwait(false);
                if (JobRuns.FirstUnsuccessful(sources) is { } failed)
                    return failed;
                approvals.Add(new GrantedApproval(jobs[id], run, result, subjects.ChangeSince(jobs[id], result, sources, usesApprovals)));
                requests[id] = ApprovalOutput.Of(result).ApprovalId;
                if (dependencies.ContainsKey(id))
                    dependencies[id] = result;
                // A job that reads an approved value from its source must get the output that was compared.
                foreach (var source in sources.Where(source => dependencies.ContainsKey(source.Key)))
                    dependencies[source.Key] = source.Value;
            }

            var invalid = await (uses is null ? checks.CheckAsync(approvals) : checks.StartAsync(approvals, uses)).ConfigureAwait(false);
            // Asking for the next approval starts nothing.
            invalid.RemoveAll(lapse => lapse.IsFrozen && !usesApprovals);
            if (invalid.Count == 0)
                return null;
            if (invalid.Find(lapse => !lapse.IsRenewable) is { } final)
                return await FailAsync(final.Approval, final.Failure).ConfigureAwait(false);

            var lapsed = invalid.FindAll(lapse => !lapse.IsTemporary);
            if (lapsed.Count == 0 && await WaitAsync(invalid[0], approvals, waits).ConfigureAwait(false) is { } failure)
                return await FailAsync(invalid[0].Approval, failure).ConfigureAwait(false);
            if (lapsed.Count > 0 && renewals++ == MaxRenewals)
                return await FailAsync(lapsed[0].Approval, TooManyRenewals(job, lapsed[0])).ConfigureAwait(false);

            // The files can change during a freeze or an outage, and while approvers decide again.
            foreach (var approval in lapsed.Select(lapse => lapse.Approval).Union(approvals.Where(checks.IsUnused)))
                subjects.Forget(approval.Job);
            runs.Renew(lapsed, askAgain);
        }
    }

    /// <summary>Earlier jobs may have changed the files of a used approval, so only a change during the wait counts.</summary>
    /// <returns>Null unless the wait failed.</returns>
    private async Task<JobResult?> WaitAsync(ApprovalLapse lapse, List<GrantedApproval> approvals, Dictionary<Guid, StartWait> waits)
    {
        var before = approvals.ConvertAll(approval => (approval.Job, subjects.CommandsOf(approval.Job).Hash));
        if (await checks.WaitAsync(lapse, waits).ConfigureAwait(false) is { } failure)
            return failure;
        foreach (var (job, _) in before.Where(earlier => subjects.CommandsOf(earlier.Job).Hash != earlier.Hash))
            subjects.Forget(job);
        return null;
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
