namespace Approvals.Client.Workflows;

/// <summary>
/// Notices when someone commits or checks out other content during a run. The next request names that commit, so the jobs that prepare
/// it, such as a build, must run again. What changes while a command runs counts as that command's work.
/// </summary>
internal sealed class CheckoutMoves(
    Workflow workflow, IReadOnlyDictionary<string, IJobHandler> handlers, ApprovalJobs gates, ApprovalDemand demand, RunJournal journal)
{
    private readonly Lock reading = new();

    /// <summary>The commands that an approval depends on, and that depend on no approval themselves.</summary>
    private readonly Dictionary<string, IFileJobHandler> preparing = FindPreparing(workflow, handlers, gates, demand);

    public bool IsOutdated(Job job) => preparing.ContainsKey(job.Id) && journal.Current.BeforeMove.Contains(job.Id);

    /// <summary>Call it when the run begins, and before a gate asks.</summary>
    public void LookForMove()
    {
        lock (reading)
        {
            if (!journal.HasRunningCommand)
                Record(outdates: journal.Current.Tree is not null);
        }
    }

    /// <summary>Call it when a job's handler has returned, before its end is in the journal.</summary>
    public void AcceptWorkOf(Job job)
    {
        if (!journal.Current.Open.ContainsKey(job.Id))
            return;
        lock (reading)
            Record(outdates: false);
    }

    private static Dictionary<string, IFileJobHandler> FindPreparing(
        Workflow workflow, IReadOnlyDictionary<string, IJobHandler> handlers, ApprovalJobs gates, ApprovalDemand demand)
    {
        var needed = new HashSet<string>(StringComparer.Ordinal);
        var found = new Dictionary<string, IFileJobHandler>(StringComparer.Ordinal);
        foreach (var job in workflow.InOrder().Reverse().Where(job => gates.Contains(job) || needed.Contains(job.Id)))
        {
            needed.UnionWith(job.Dependencies);
            if (handlers[job.Type] is IFileJobHandler handler && demand.RequiredBy(job.Id).Count == 0)
                found[job.Id] = handler;
        }

        return found;
    }

    private void Record(bool outdates)
    {
        var tree = preparing.Values.FirstOrDefault()?.ReadCommittedTree();
        if (tree is not null && tree != journal.Current.Tree)
            journal.Append(new CheckoutRecord(tree, outdates));
    }
}
