using System.Collections.Concurrent;
using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>Knows which jobs are approvals. A handler that wraps an <see cref="ApprovalJobHandler"/> is found when it calls one.</summary>
internal sealed class ApprovalJobs(IReadOnlyDictionary<string, IJobHandler> handlers)
{
    private readonly ConcurrentDictionary<string, ApprovalJobHandler> wrapped = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> wrappingTypes = new(StringComparer.Ordinal);

    /// <summary>Includes the later jobs of a known wrapper, because an approval covers only the jobs up to the next one.</summary>
    public bool Contains(Job job) => HasHandler(job) || (wrappingTypes.ContainsKey(job.Type) && ApprovalConfig.IsValid(job.Config));

    public bool IsDirect(Job job) => handlers[job.Type] is ApprovalJobHandler;

    public bool HasHandler(Job job) => IsDirect(job) || wrapped.ContainsKey(job.Id);

    public ApprovalJobHandler HandlerOf(Job job) => handlers[job.Type] as ApprovalJobHandler ?? wrapped[job.Id];

    /// <summary>False if the job's handler has succeeded without an approval.</summary>
    public bool IsApproved(Job job, JobResult success)
    {
        if (IsDirect(job) || success.WrappedOutput is not null)
            return true;
        // A journal of a version before 0.6.0 has only the wrapper's output.
        return ApprovalConfig.IsValid(job.Config) && ApprovalOutput.Find(success)?.Outcome == ApprovalStatus.Approved;
    }

    public void AddWrapped(Job job, ApprovalJobHandler handler)
    {
        wrapped[job.Id] = handler;
        wrappingTypes[job.Type] = true;
    }
}
