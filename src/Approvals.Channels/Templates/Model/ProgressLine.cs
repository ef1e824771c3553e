using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;

namespace Approvals.Channels.Templates.Model;

/// <summary>The progress in a message, such as <c>1 of 2: Ann approved. Waiting for Bob. The next approval is final.</c></summary>
internal static class ProgressLine
{
    private const int MaxNames = 5;
    private const int MaxNeeds = 900;

    /// <summary>Keeps room for the end of the line, however long the names are.</summary>
    private const int MaxList = 300;

    /// <summary>The hold and the votes. The hold comes first, because a channel may cut the line.</summary>
    /// <param name="checkedHold">The hold to show in a dialog, which checks it again before it votes.</param>
    public static string? Of(OutgoingMessage message, ShownNames names, Hold? checkedHold = null)
    {
        var approval = message.Approval;
        var summary = message.Summarize();
        var hold = (summary.Describe(checkedHold) ?? summary.LastingHold)?.Text(Time);
        var isRepetition = message.Template == MessageTemplates.Decided && RepeatsDecision(approval);
        var isHeld = (checkedHold ?? approval.HoldAt(message.Now)) is not null;
        var votes = isRepetition ? null : VotesOf(message, summary, names, isHeld);
        return hold is null || votes is null ? hold ?? votes : $"{hold} {votes}";

        string Time(DateTimeOffset at) => LocalTime.Text(at, message.TimeZone);
    }

    /// <returns>Null for a revoked request, and for a request that was decided or became ready without an approving vote.</returns>
    private static string? VotesOf(OutgoingMessage message, RequestSummary summary, ShownNames names, bool isHeld)
    {
        var approval = message.Approval;
        var approvers = ApprovalsIn(approval).ToLookup(vote => vote.Stage == approval.Stage, vote => names.Text(vote.By));
        if (summary.Revocation is not null || (!summary.NeedsVotes && approvers.Count == 0))
            return null;

        var count = summary.Progress.Count;
        var unit = summary.Progress.Unit;
        List<string> sentences = [approvers.Contains(true) ? $"{count}: {Subject(approvers[true])} approved." : $"{count} {unit}."];
        if (approvers.Contains(false))
            sentences.Add($"{Subject(approvers[false])} approved earlier.");
        if (Representation(approval, message.Recipient, names) is { } representation)
            sentences.Add(representation);
        if (summary.NeedsVotes)
            sentences.AddRange(Outlook(summary.Progress, names, isHeld));
        return SafeText.Line(string.Join(' ', sentences));
    }

    /// <summary>Names the delegators of a recipient who is asked to vote. It avoids "you", because a destination can be shared.</summary>
    private static string? Representation(Approval approval, string recipient, ShownNames names)
    {
        if (approval.Delegations.Count == 0 || !Principal.TryParse(recipient, out var holder))
            return null;
        var delegators = DelegationChain.Of(approval).ReceivedBy(holder).Select(delegation => names.Text(delegation.From)).ToList();
        return delegators.Count > 0 && NotificationRelevance.HasOpenVote(approval, recipient)
            ? $"{Subject([names.Text(holder)])} votes on behalf of {Subject(delegators)}."
            : null;
    }

    /// <summary>True if the decision names everyone who approved, so that the line would only repeat it.</summary>
    private static bool RepeatsDecision(Approval approval) =>
        approval is Approval.Decided decided && ApprovalsIn(approval).All(vote => decided.Decision.By.Contains(vote.By));

    /// <returns>Null if the request waits on no named user or group.</returns>
    public static string? WaitingOn(ProgressSummary progress, ShownNames names)
    {
        if (progress.Quorum.Needs is not null)
            return TextLimit.Cut(progress.Approvers().ToText(names), MaxNeeds);
        var approvers = progress.Quorum.WaitingOn;
        return approvers.Count == 0 ? null : List([.. approvers.Select(names.Text)]);
    }

    private static IEnumerable<string> Outlook(ProgressSummary progress, ShownNames names, bool isHeld)
    {
        yield return TextLimit.Cut(progress.Waiting(Sentence.MaxListed).Capitalized().ToText(names), MaxList) + ".";
        if (progress.NextApproval(isHeld) is { } next)
            yield return next;
    }

    private static IEnumerable<Vote> ApprovalsIn(Approval approval) => approval.Votes.Where(vote => vote.Verdict == Verdict.Approve);

    private static string Subject(IEnumerable<string> people)
    {
        var names = people.Distinct(StringComparer.Ordinal).ToList();
        var text = names.Count is > 1 and <= MaxNames ? $"{List(names[..^1])} and {names[^1]}" : List(names);
        return TextLimit.Cut(text, MaxList);
    }

    private static string List(List<string> names) => names.Count <= MaxNames
        ? string.Join(", ", names)
        : $"{string.Join(", ", names.Take(MaxNames))} and {names.Count - MaxNames} more";
}
