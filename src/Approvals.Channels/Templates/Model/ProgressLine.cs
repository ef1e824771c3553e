using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Facts.Notices;

namespace Approvals.Channels.Templates.Model;

/// <summary>The progress in a message, such as <c>1 of 2: Ann approved. Waiting on Bob. The next approval is final.</c></summary>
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
        var hold = HoldText.Of(checkedHold ?? HoldIn(message), HoldLimits.Of(approval, message.Now), Time);
        var isRepetition = message.Template == MessageTemplates.Decided && RepeatsDecision(approval);
        var isHeld = (checkedHold ?? approval.HoldAt(message.Now)) is not null;
        var votes = isRepetition ? null : VotesOf(approval, names, isHeld);
        return hold is null || votes is null ? hold ?? votes : $"{hold} {votes}";

        string Time(DateTimeOffset at) => LocalTime.Text(at, message.TimeZone);
    }

    /// <summary>A message that asks for votes can outlive a freeze, so it promises only the start time.</summary>
    private static Hold? HoldIn(OutgoingMessage message) => message.Approval is Approval.Pending { Ready: null }
        ? FreezeSet.None.HoldOf(message.Approval, message.Now)
        : message.Approval.HoldAt(message.Now);

    /// <returns>Null for a revoked request, and for a request that was decided or became ready without an approving vote.</returns>
    private static string? VotesOf(Approval approval, ShownNames names, bool isHeld)
    {
        var approvers = ApprovalsIn(approval).ToLookup(vote => vote.Stage == approval.Stage, vote => names.Text(vote.By));
        var needsVotes = approval is Approval.Pending { Ready: null };
        if (approval is Approval.Decided { Revocation: not null } || (!needsVotes && approvers.Count == 0))
            return null;

        var progress = QuorumProgress.Of(approval);
        var count = ProgressText.Of(approval.Request.Stages, approval.Stage, progress.Approved, progress.Required);
        List<string> sentences = [approvers.Contains(true) ? $"{count}: {Subject(approvers[true])} approved." : $"{count} approvals."];
        if (approvers.Contains(false))
            sentences.Add($"{Subject(approvers[false])} approved earlier.");
        if (needsVotes)
            sentences.AddRange(Outlook(approval, progress, names, isHeld));
        return SafeText.Line(string.Join(' ', sentences));
    }

    /// <summary>True if the decision names everyone who approved, so that the line would only repeat it.</summary>
    private static bool RepeatsDecision(Approval approval) =>
        approval is Approval.Decided decided && ApprovalsIn(approval).All(vote => decided.Decision.By.Contains(vote.By));

    /// <returns>Null if the request waits on no named user or group.</returns>
    public static string? WaitingOn(QuorumProgress progress, ShownNames names)
    {
        if (progress.Needs is { } sets)
            return TextLimit.Cut(ProgressText.Needs(sets, NamesOf, string.Join, text => text), MaxNeeds);
        return progress.WaitingOn.Count == 0 ? null : NamesOf(progress.WaitingOn);

        string NamesOf(IReadOnlyList<Principal> principals) => List([.. principals.Select(names.Text)]);
    }

    private static IEnumerable<string> Outlook(Approval approval, QuorumProgress progress, ShownNames names, bool isHeld)
    {
        if (WaitingOn(progress, names) is { } waiting)
            yield return $"Waiting on {TextLimit.Cut(waiting, MaxList)}.";
        else if (progress.IsWaitingOnAnyone)
            yield return "Waiting on any approver.";

        var isLastStage = approval.Stage == approval.Request.Stages.Count - 1;
        if (!isLastStage || progress.Required - progress.Approved != 1)
            yield break;
        // With several rules, the result depends on who votes. During a hold, a vote can still be retracted.
        var hasOneRule = progress.Needs is null && approval.OpenStage.Rules.Count == 1;
        yield return hasOneRule && !isHeld ? "The next approval is final." : "The next approval can be final.";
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
