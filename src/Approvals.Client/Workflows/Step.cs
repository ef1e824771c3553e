namespace Approvals.Client.Workflows;

/// <summary>An effect that <see cref="WorkflowRun"/> performs for a job. All but a stop end with an <see cref="Observation"/>.</summary>
internal abstract record Step
{
    private Step()
    {
    }

    /// <summary>Waits until these jobs have ended. With none, the job continues immediately.</summary>
    public sealed record Wait(IReadOnlyList<string> Jobs) : Step;

    /// <summary>Waits for a gate that asks again.</summary>
    /// <param name="Watched">If the files of one of these change during the wait, the next comparison reads all of them again.</param>
    public sealed record WaitForGate(Job Gate, IReadOnlyList<Success> Watched) : Step;

    /// <summary>Waits until a freeze, another run or an outage may have ended, and says so.</summary>
    /// <inheritdoc cref="WaitForGate" path="/param"/>
    public sealed record WaitForServer(Grant Grant, ApprovalsException Obstacle, IReadOnlyList<Success> Watched) : Step;

    /// <summary>Finds the <see cref="ApprovalJobHandler"/> that the handler of a restored gate wraps.</summary>
    public sealed record SearchHandler(IReadOnlyDictionary<string, JobResult> Dependencies) : Step;

    /// <summary>Finds the first result that is outdated, by <see cref="CheckoutMoves"/> or <see cref="IJobHandler.StillCounts"/>.</summary>
    public sealed record Test(IReadOnlyList<Success> Successes) : Step;

    public sealed record Compare(IReadOnlyList<Grant> Grants) : Step;

    public sealed record Check(IReadOnlyList<Grant> Grants) : Step;

    /// <summary>Uses the approvals for this run. The start is repeated before every job.</summary>
    public sealed record Start(IReadOnlyList<Grant> Grants) : Step;

    /// <summary>Says why a gate asks again.</summary>
    public sealed record AskAgain(string Cause) : Step;

    public sealed record Run(Preparation Preparation) : Step;

    /// <summary>Reports how the job has ended. After a failure, the requests that no remaining job needs are cancelled.</summary>
    /// <param name="After">The jobs whose ends are reported first.</param>
    public sealed record Report(JobStage Stage, JobResult Result, IReadOnlyList<string> After) : Step;

    /// <summary>Does nothing, because the job has ended.</summary>
    public sealed record Stop : Step;

    /// <param name="Round">See <see cref="IRunView.RoundOf"/>.</param>
    public sealed record Success(Job Job, int Round, JobResult Result);
}
