using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Starting;
using Approvals.Domain.Voting;

namespace Approvals.Domain;

/// <summary>
/// What a caller can do with an approval now, and the state that would follow. Each answer is the result of <see cref="Decider.Decide"/> for the
/// command in question, so a page offers exactly what the entity accepts. It is no promise, because the entity decides again. An action is decided
/// when it is first read.
/// </summary>
public sealed class AvailableActions
{
    /// <summary>Stands for the delegate, whom the caller has not named yet.</summary>
    private static readonly Principal Somebody = Principal.User("somebody");

    private readonly Approval approval;
    private readonly Caller caller;
    private readonly DateTimeOffset now;
    private readonly int? revision;

    private AvailableActions(Approval approval, Caller caller, DateTimeOffset now, int? revision)
    {
        // The caller has not filled in the form yet, so a missing input, comment or sign-in must not hide the button.
        this.approval = approval with { Request = approval.Request with { Inputs = [], RequireComment = false, MaxSignInAgeMs = null } };
        (this.caller, this.now, this.revision) = (caller with { HasOldSignIn = false }, now, revision);
    }

    /// <summary>Voting to approve.</summary>
    public AvailableAction Approve
    {
        get => field ??= Try(new ApprovalCommand.CastVote(caller, Verdict.Approve));
        private init;
    }

    /// <summary>Voting to reject.</summary>
    public AvailableAction Reject => field ??= Try(new ApprovalCommand.CastVote(caller, Verdict.Reject) { Reason = "-" });

    /// <summary>Voting to reject, with feedback for a new request. It is available only if the vote ends the request.</summary>
    public AvailableAction RequestChanges =>
        field ??= Try(new ApprovalCommand.CastVote(caller, Verdict.Reject) { Reason = "-", Changes = new RequestedChanges() });

    /// <summary>Retracting the caller's own vote.</summary>
    public AvailableAction Retract => field ??= Try(new ApprovalCommand.RetractVote(caller));

    /// <summary>Delegating to a person whom the caller still has to name.</summary>
    public AvailableAction Delegate => field ??= Try(new ApprovalCommand.Delegate(caller, Somebody, null));

    /// <summary>Revoking the caller's own delegation.</summary>
    public AvailableAction Revoke => field ??= Try(new ApprovalCommand.RevokeDelegation(caller));

    /// <summary>Adding a comment.</summary>
    public AvailableAction Comment => field ??= Try(new ApprovalCommand.AddComment(caller, "-"));

    /// <summary>Reminding the principals whose votes are missing.</summary>
    public AvailableAction Remind => field ??= Try(new ApprovalCommand.Remind(caller));

    /// <summary>Ending the approval without a vote.</summary>
    public AvailableAction Cancel => field ??= Try(new ApprovalCommand.Cancel(caller, null));

    /// <summary>Approving without votes, as an operator.</summary>
    public AvailableAction Override => field ??= Try(new ApprovalCommand.Override(caller, Outcome.Approved, "-"));

    /// <summary>Exempting the request from the freezes that <see cref="Approval.Under"/> attached, as an operator.</summary>
    public AvailableAction Exempt => field ??= Try(new ApprovalCommand.Exempt(caller, "-"));

    /// <summary>Revoking the approval.</summary>
    public AvailableAction RevokeApproval => field ??= Try(new ApprovalCommand.Revoke(caller, "-"));

    /// <summary>Freeing the concurrency group from the approval's own run, or from the run that it waits for.</summary>
    public AvailableAction ReleaseRun => field ??= TryRelease();

    /// <summary>Ending what the approval allows for later requests.</summary>
    public AvailableAction EndAllowance => field ??= Try(new ApprovalCommand.EndAllowance(caller));

    /// <summary>True if the caller can approve or reject. See <see cref="WhyOnlyReject"/>.</summary>
    public bool CanVote => Approve.IsOpen || (MayAllowOnlyReject && Reject.IsOpen);

    /// <summary>Why the caller can only reject: the request is ready, or their silence counted earlier. Otherwise null.</summary>
    public string? WhyOnlyReject => MayAllowOnlyReject && Approve.Refusal is { } refusal && Reject.IsOpen ? refusal.Detail : null;

    private bool MayAllowOnlyReject => approval.SilentStages is not null || approval.Ready is not null;

    /// <summary>The actions of a caller.</summary>
    /// <param name="now">The database's time.</param>
    /// <param name="revision">The revision that the caller has seen; null if it is that of the approval.</param>
    public static AvailableActions Of(Approval approval, Caller caller, DateTimeOffset now, int? revision = null) => new(approval, caller, now, revision);

    /// <summary>The same actions, with <see cref="AvailableAction.StrandsLaterStage"/> set for <see cref="Approve"/>.</summary>
    public AvailableActions WithStrandingWarning() =>
        new(approval, caller, now, revision) { Approve = Approve with { StrandsLaterStage = true } };

    private static AvailableAction OutcomeOf(DecisionResult result) =>
        result.Refusal is null && result.Changed ? AvailableAction.Available(result.After!) : AvailableAction.Unavailable(result.Refusal);

    private AvailableAction Try(ApprovalCommand command) =>
        OutcomeOf(Decider.Decide(approval.Id, approval, command with { Revision = revision }, now));

    private AvailableAction TryRelease()
    {
        var release = new ApprovalCommand.ReleaseRun(caller, approval.RunToReleaseAt(now) ?? Guid.Empty, "-") { Revision = revision };
        return OutcomeOf(Decider.Decide(approval.Id, approval, StartFacts.AssumedFor(approval), release, now));
    }
}
