using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>
/// Derives the result of each approval from the jobs that it covers. An approval covers the jobs after it, up to the next approval.
/// Approvals that directly follow each other cover the same jobs.
/// </summary>
internal sealed class ApprovalResults
{
    /// <summary>Three lists of this length fit into the 2,000 characters of a result's message.</summary>
    private const int MaxListLength = 600;

    private readonly Lock gate = new();

    /// <summary>For each job that has started, the request of each approval job that was valid at that time.</summary>
    private readonly Dictionary<string, IReadOnlyDictionary<string, Guid>> used = new(StringComparer.Ordinal);

    private volatile Dictionary<string, List<string>> coverage = new(StringComparer.Ordinal);
    private volatile HashSet<(string ApprovalJob, string Job)> pairs = [];

    public ApprovalResults(Workflow workflow, Func<Job, bool> isApproval) => Plan(workflow, isApproval);

    /// <summary>Finds the jobs that each approval covers. Call it again if another job turns out to be an approval.</summary>
    public void Plan(Workflow workflow, Func<Job, bool> isApproval)
    {
        var covered = new Dictionary<string, List<string>>(StringComparer.Ordinal);
        // For each job, the approval jobs that cover the jobs after it.
        var passedOn = new Dictionary<string, string[]>(StringComparer.Ordinal);
        foreach (var job in workflow.InOrder())
        {
            if (isApproval(job))
            {
                passedOn[job.Id] = [job.Id, .. Inherited(job.Dependencies.Where(covered.ContainsKey))];
                covered[job.Id] = [];
                continue;
            }

            passedOn[job.Id] = Inherited(job.Dependencies);
            foreach (var approval in passedOn[job.Id])
                covered[approval].Add(job.Id);
        }

        pairs = [.. covered.SelectMany(approval => approval.Value.Select(job => (approval.Key, job)))];
        coverage = covered;

        string[] Inherited(IEnumerable<string> jobs) => [.. jobs.SelectMany(id => passedOn[id]).Distinct(StringComparer.Ordinal)];
    }

    public IReadOnlyList<string> CoveredBy(string approvalJob) => coverage[approvalJob];

    public bool Covers(string approvalJob, string job) => pairs.Contains((approvalJob, job));

    /// <summary>Records the requests under which a job starts, or ran in an earlier process.</summary>
    public void Use(string job, IReadOnlyDictionary<string, Guid> requests)
    {
        lock (gate)
            used[job] = requests;
    }

    public bool HasUsed(Guid request)
    {
        lock (gate)
            return used.Values.Any(requests => requests.Values.Contains(request));
    }

    public bool HasStarted(string job)
    {
        lock (gate)
            return used.ContainsKey(job);
    }

    /// <summary>One report for each request under which a job ran. An approval job has several requests if it was renewed.</summary>
    /// <param name="statuses">How each covered job ended.</param>
    public List<(Guid Request, ResultReport Report)> ReportsOf(string approvalJob, IReadOnlyDictionary<string, JobStatus> statuses)
    {
        var skipped = statuses.Keys.Where(job => statuses[job] == JobStatus.Skipped).ToList();
        var started = statuses.Keys.Except(skipped, StringComparer.Ordinal).ToLookup(job => RequestOf(job, approvalJob));
        return started
            .Where(jobs => jobs.Key is not null)
            .Select(jobs => (jobs.Key!.Value, ReportOf([.. jobs, .. skipped], statuses)))
            .ToList();
    }

    /// <returns>Null for a job from the journal of a version before 0.3.0.</returns>
    private Guid? RequestOf(string job, string approvalJob)
    {
        lock (gate)
            return used.TryGetValue(job, out var requests) && requests.TryGetValue(approvalJob, out var request) ? request : null;
    }

    /// <summary>Names only the jobs. Their reasons and outputs can contain secrets.</summary>
    public static ResultReport ReportOf(List<string> jobs, IReadOnlyDictionary<string, JobStatus> statuses)
    {
        if (jobs.Count == 0)
            return new ResultReport(ResultOutcome.Failed, Message: "No job ran under this approval.");
        var byStatus = jobs.Order(StringComparer.Ordinal).ToLookup(job => statuses[job]);
        var sentences = new[] { JobStatus.Failed, JobStatus.Skipped, JobStatus.Succeeded }
            .Where(byStatus.Contains)
            .Select(status => $"Jobs {VerbOf(status)}: {ListOf(byStatus[status])}.");
        var outcome = jobs.TrueForAll(job => statuses[job] == JobStatus.Succeeded) ? ResultOutcome.Succeeded : ResultOutcome.Failed;
        return new ResultReport(outcome, Message: string.Join(' ', sentences));
    }

    public static ResultReport ReportOfInterrupted(IEnumerable<string> jobs) =>
        new(ResultOutcome.Failed, Message: $"Interrupted jobs, with an unknown outcome: {ListOf(jobs.Order(StringComparer.Ordinal))}.");

    private static string VerbOf(JobStatus status) => status switch
    {
        JobStatus.Failed => "that failed",
        JobStatus.Skipped => "that were skipped",
        _ => "that succeeded",
    };

    private static string ListOf(IEnumerable<string> jobs)
    {
        var names = jobs.Select(job => string.Concat(job.Select(character => char.IsControl(character) ? ' ' : character))).ToList();
        var length = 0;
        var shown = names.TakeWhile(name => (length += name.Length + 2) <= MaxListLength).ToList();
        if (shown.Count < names.Count)
            shown.Add($"{names.Count - shown.Count} not listed");
        return string.Join(", ", shown);
    }
}
