namespace Approvals.Client.Workflows;

/// <summary>What <see cref="RunRules"/> can know about a run. No member has an effect.</summary>
internal interface IRunView
{
    /// <inheritdoc cref="WorkflowOptions.AskAgain"/>
    bool AsksAgain { get; }

    /// <summary>True if every job has succeeded in an earlier process.</summary>
    bool IsFinished { get; }

    Job JobOf(string id);

    JobState StateOf(string id);

    /// <summary>How often later jobs have discarded the job's result. An observation from an earlier round is outdated.</summary>
    int RoundOf(string id);

    /// <summary>The gates that a job depends on, directly or indirectly.</summary>
    IEnumerable<Job> GatesOf(Job job);

    bool IsGate(Job job);

    /// <summary>False for a gate whose handler wraps an <see cref="ApprovalJobHandler"/>, until it has called that handler.</summary>
    bool HasApprovalHandler(Job gate);

    /// <summary>True if a job's success is an approval.</summary>
    bool IsApproval(Job job, JobResult success);

    /// <summary>True if the job is among those that the gate's approvers see.</summary>
    bool Covers(Job gate, Job job);

    /// <summary>True if an earlier process received this approval.</summary>
    bool IsRestored(Grant grant);

    /// <summary>True if this run, or an earlier process of it, may have started the request.</summary>
    bool IsOwn(Guid request);
}
