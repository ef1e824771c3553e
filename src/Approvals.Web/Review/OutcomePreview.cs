using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Web.Components;

namespace Approvals.Web.Review;

/// <summary>Describes the effect of an action. The text is made from the state that the approval would have after the action.</summary>
internal static class OutcomePreview
{
    /// <param name="vote">A vote that is open.</param>
    public static string Of(AvailableAction vote, ApprovalView now, ShownNames names)
    {
        if (vote.Warning is { } warning)
            return warning;
        var then = vote.After!;
        var view = ApprovalView.Of(then, then.UpdatedAt);
        if (then is Approval.Decided decided)
            return decided.Decision switch
            {
                { Outcome: Outcome.Approved } => $"Your approval is the last one needed. {GoesOn(view.Requester, names)}",
                { Outcome: Outcome.Rejected, Cause: Cause.Votes } => $"Your rejection is final. {Stops(view.Requester, names)}",
                _ => $"The request will be {DisplayText.Lower(view.Status)}.",
            };
        if (then.Votes[^1].Verdict == Verdict.Reject)
            return $"The request will stay pending. {DisplayText.Count(now.RequireMinRejections - view.Votes.Count(cast => cast.Verdict == Verdict.Reject), "more rejection is", "more rejections are")} needed to reject it.";
        if (view.Stage > now.Stage)
            return $"Your approval opens the next stage, {NameOf(view)}, for {Waiting(view, names)}.";
        var missing = view.Progress.Required - view.Progress.Approved;
        return view.Progress.Approved > now.Progress.Approved
            ? $"After your approval, {DisplayText.Count(missing, "more approval is", "more approvals are")} needed{ProgressText.InStage(view.Stages, view.Stage)} from {Waiting(view, names)}."
            : $"The request will stay pending, waiting on {Waiting(view, names)}.";
    }

    /// <summary>Why the request waits for this person: by name, by a group, after an escalation, for somebody else, or because anybody may decide.</summary>
    public static string? WhyYou(Approval approval, Caller caller, ShownNames names)
    {
        var right = VotingRight.Of(approval, caller);
        var asked = approval.OpenStage.Rules.SelectMany(rule => rule.From).ToHashSet();
        if (asked.Any(name => caller.Is(name, approval.CreatedAt)))
            return "Assigned to you.";
        if (right.Own.Where(asked.Contains).ToList() is { Count: > 0 } groups)
            return $"Assigned to you as a member of {DisplayText.List(groups.Select(names.Text))}.";
        var joined = approval.JoinedIn(approval.OpenStage)
            .FirstOrDefault(principal => caller.IsOrBelongsTo(principal, approval.CreatedAt) || right.Own.Contains(principal));
        if (joined is not null)
            return $"No decision was made in time, so the request was escalated to {(caller.Is(joined, approval.CreatedAt) ? "you" : names.Text(joined))}.";
        if (right.Received.Count > 0)
            return $"You're voting on behalf of {DisplayText.List(right.Received.Select(delegation => names.Text(delegation.From)))}.";
        return approval.OpenStage.Rules.Any(rule => rule.IsAnyone) ? "Any approver can vote." : null;
    }

    /// <summary>What happens at the deadline, as the end of a sentence.</summary>
    public static string AtDeadline(ApprovalView view, ShownNames names) => view.TimeoutAction switch
    {
        Domain.Requests.TimeoutAction.Approve => "approved",
        Domain.Requests.TimeoutAction.Escalate when view.EscalationLevel < view.Escalation.Count =>
            view.Stages[view.Stage].IsMandatory
                ? "extended"
                : $"escalated to {DisplayText.List(view.Escalation[view.EscalationLevel].To.Select(names.Text))}",
        _ => "rejected",
    };

    /// <summary>What an approval means for who asked, as a sentence.</summary>
    public static string GoesOn(Principal requester, ShownNames names) => $"{names.Text(requester)} will continue.";

    public static string Stops(Principal requester, ShownNames names) => $"{names.Text(requester)} will not continue.";

    private static string NameOf(ApprovalView view) => view.Stages[view.Stage].Name ?? $"{view.Stage + 1} of {view.Stages.Count}";

    private static string Waiting(ApprovalView view, ShownNames names) =>
        view.Progress.WaitingOn.Count > 0 ? DisplayText.List(view.Progress.WaitingOn.Select(names.Text)) : "any approver";
}
