using System.Collections.Concurrent;

namespace Approvals.Client.Workflows;

/// <summary>The requests that one job has tried to start.</summary>
internal sealed class JobUses(string job, ResultReporter reporter)
{
    private readonly ConcurrentDictionary<Guid, StartedRequest> requests = new();

    /// <summary>Call this before each start. The starts of one request by one job never overlap.</summary>
    public async Task<StartedRequest> AddAsync(GrantedApproval approval)
    {
        var id = ApprovalOutput.Of(approval.Result).ApprovalId;
        var request = reporter.RequestOf(approval.Job, id);
        if (requests.TryAdd(id, request))
            await request.BeginUseAsync().ConfigureAwait(false);
        return request;
    }

    /// <param name="used">The requests under which the job ran. The others were renewed.</param>
    /// <param name="status">Null if the job did not run.</param>
    public void End(ICollection<Guid> used, JobStatus? status)
    {
        foreach (var (id, request) in requests)
            request.EndUse(job, used.Contains(id) ? status : null);
    }
}
