using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;
using Approvals.Web.Allowances;

namespace Approvals.Web.Review;

/// <summary>The texts for an action on a page: in the address, on the button, in the question before it and after the action.</summary>
/// <param name="Key">The last segment of the address of the form.</param>
public sealed record ActionText(string Key, string Button, string After)
{
    public string Question { get; init; } = "";

    /// <summary>The CSS class of the button that confirms the action.</summary>
    public string Kind { get; init; } = "primary";

    /// <summary>True when the decision bar asks before the action. The question has an address of its own, which works without a script.</summary>
    public bool IsConfirmed { get; init; }

    public bool NeedsReason { get; init; }

    public static IReadOnlyList<ActionText> All { get; } =
    [
        new("approve", "Approve", "Approved") { Question = "Approve", Kind = "approve", IsConfirmed = true },
        new("reject", "Reject", "Rejected") { Question = "Reject", Kind = "reject", IsConfirmed = true },
        new("allow", "Approve and allow more", "Approved") { Question = "Approve", Kind = "approve", IsConfirmed = true },
        new("cancel", "Cancel request", "Request cancelled.") { Question = "Cancel this request?", Kind = "reject", IsConfirmed = true },
        new("override", "Override", "Request decided by override.") { Question = "Override the approvers?", Kind = "reject", IsConfirmed = true, NeedsReason = true },
        new("delegate", "Delegate my vote", "Your vote was delegated.") { Question = "Who should vote on your behalf?", IsConfirmed = true },
        new("replace", "Replace an approver", "Approver replaced.") { Question = "Who should vote instead?", IsConfirmed = true },
        new("revoke-approval", "Revoke approval", "Approval revoked.") { Question = "Revoke this approval?", Kind = "reject", IsConfirmed = true, NeedsReason = true },
        new("exempt", "Exempt from freeze", "Request exempted.")
        {
            Question = "Exempt this request from the current freezes?",
            IsConfirmed = true,
            NeedsReason = true,
        },
        new("release", "Release the run", "The run was released.")
        {
            Question = "Release the run that holds the concurrency group?",
            IsConfirmed = true,
            NeedsReason = true,
        },
        new("retract", "Retract my vote", "Your vote was retracted."),
        new("revoke", "Revoke my delegation", "Delegation revoked. You can vote again."),
        new("remind", "Send reminder", "Reminder sent to approvers who haven't voted."),
        new("end-allowance", AllowanceText.EndButton, "Allowance ended. Future requests will need approval."),
        new("comment", "Comment", "Your comment was added."),
    ];

    /// <summary>True when the action is a vote, whose form stands in the decision bar anyway.</summary>
    public bool IsVote => Key is "approve" or "reject" or "allow";

    /// <summary>True if the action can stop a request, so that its result must not look like an approval.</summary>
    public bool IsNegative => Kind == "reject";

    public static ActionText? Find(string? key) => All.FirstOrDefault(action => action.Key == key);

    /// <summary>The message after the action that the URL names. Null unless the effect of that action still holds.</summary>
    public static ReviewModel.Outcome? MessageAfter(string? key, Approval approval, Caller self)
    {
        if (Find(key) is not { } action || !action.HoldsIn(approval, self))
            return null;
        var requestedChanges = key == "reject" && ChangeSummary.Of(approval)?.Vote == approval.OwnVoteOf(self);
        return new ReviewModel.Outcome(requestedChanges ? ChangeSummary.Title : action.After, IsFault: false)
        {
            Action = action.Key,
            IsVote = action.IsVote,
            IsNegative = action.IsNegative,
            IsStatedOnPage = approval is Approval.Decided && (action.IsVote || action.IsNegative),
        };
    }

    /// <summary>True if the state shows the effect of this action.</summary>
    public bool HoldsIn(Approval approval, Caller self)
    {
        var decided = approval as Approval.Decided;
        var cause = decided?.Decision.Cause;
        var isRevoked = decided?.Revocation is not null;
        var verdict = approval.OwnVoteOf(self)?.Verdict;
        return Key switch
        {
            "approve" => verdict == Verdict.Approve && !isRevoked,
            "allow" => verdict == Verdict.Approve && !isRevoked && decided?.Allowance?.Ended is null,
            "reject" => verdict == Verdict.Reject,
            "retract" => verdict is null && approval.HasRetracted(self),
            "delegate" => approval.OwnDelegationFrom(self) is { ReplacedBy: null },
            "revoke" => approval is Approval.Pending && approval.OwnDelegationFrom(self) is null,
            "replace" => approval.Delegations.Any(delegation => delegation.ReplacedBy is not null),
            "remind" => approval.NudgedAt is not null,
            "comment" => decided is not { Erased: true },
            "end-allowance" => decided?.Allowance?.Ended is not null,
            "revoke-approval" => isRevoked,
            "exempt" => approval.Exemptions.Count > 0,
            "release" => decided?.Group is not null && approval.RunToReleaseAt(approval.UpdatedAt) is null,
            "cancel" => cause == Cause.Cancel,
            "override" => cause == Cause.Override && !isRevoked,
            _ => false,
        };
    }
}
