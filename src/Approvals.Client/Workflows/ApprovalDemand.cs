namespace Approvals.Client.Workflows;

/// <summary>Tracks which approvals each job of a run depends on, and signals when no job can use an approval any more.</summary>
internal sealed class ApprovalDemand(Workflow workflow) : IDisposable
{
    private readonly Lock gate = new();

    private readonly ILookup<string, string> dependents = workflow.Jobs
        .SelectMany(job => job.Dependencies.Select(dependency => (Dependency: dependency, Dependent: job.Id)))
        .ToLookup(edge => edge.Dependency, edge => edge.Dependent, StringComparer.Ordinal);

    private readonly Dictionary<string, string[]> required = new(StringComparer.Ordinal);
    private readonly Dictionary<string, CancellationTokenSource> signals = new(StringComparer.Ordinal);

    /// <summary>For each approval job, the jobs that use it and have not started.</summary>
    private readonly Dictionary<string, HashSet<string>> users = new(StringComparer.Ordinal);

    /// <summary>The jobs that did not succeed, and all jobs after them.</summary>
    private readonly HashSet<string> blocked = new(StringComparer.Ordinal);

    private readonly HashSet<string> started = new(StringComparer.Ordinal);

    /// <summary>Finds the approvals of each job. Call it again if another job turns out to be an approval.</summary>
    public void Plan(Func<Job, bool> isApproval)
    {
        lock (gate)
        {
            foreach (var job in workflow.InOrder())
                Add(job, isApproval(job));
        }
    }

    /// <summary>The approval jobs that a job depends on, directly or indirectly.</summary>
    public IReadOnlyList<string> RequiredBy(string job)
    {
        lock (gate)
            return required[job];
    }

    /// <summary>A token that is cancelled when no job can use the approval.</summary>
    public CancellationToken Unneeded(string approvalJob)
    {
        lock (gate)
        {
            var isUnneeded = users[approvalJob].Count > 0 && users[approvalJob].All(blocked.Contains);
            return isUnneeded ? new CancellationToken(canceled: true) : signals[approvalJob].Token;
        }
    }

    /// <summary>Records that a job has passed its check or was restored from the journal, and so needs its approvals no more.</summary>
    public void Start(string job)
    {
        lock (gate)
        {
            started.Add(job);
            foreach (var approval in required[job])
                users[approval].Remove(job);
        }
    }

    /// <summary>Records that a job did not succeed, and signals the approvals that only the jobs after it could have used.</summary>
    public Task BlockAsync(string job)
    {
        lock (gate)
        {
            if (blocked.Contains(job))
                return Task.CompletedTask;
            var next = new Stack<string>([job]);
            while (next.TryPop(out var id))
            {
                foreach (var dependent in blocked.Add(id) ? dependents[id] : [])
                    next.Push(dependent);
            }

            // CancelAsync runs the callbacks on other threads, outside this lock.
            var unneeded = users.Where(approval => approval.Value.All(blocked.Contains));
            return Task.WhenAll(unneeded.Select(approval => signals[approval.Key].CancelAsync()));
        }
    }

    public void Dispose()
    {
        foreach (var signal in signals.Values)
            signal.Dispose();
    }

    private void Add(Job job, bool isApproval)
    {
        var indirect = job.Dependencies.SelectMany(id => required[id]);
        required[job.Id] = [.. indirect.Union(job.Dependencies.Where(signals.ContainsKey), StringComparer.Ordinal)];
        if (isApproval)
        {
            if (!signals.ContainsKey(job.Id))
                signals[job.Id] = new CancellationTokenSource();
            users[job.Id] = new HashSet<string>(StringComparer.Ordinal);
            // An approval is only a means for the jobs after it. If there are none, its decision is a result of the workflow.
            if (dependents.Contains(job.Id))
                return;
            users[job.Id].Add(job.Id);
        }

        foreach (var approval in started.Contains(job.Id) ? [] : required[job.Id])
            users[approval].Add(job.Id);
    }
}
