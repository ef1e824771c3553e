using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Routing;

namespace Approvals.Facts.Summary;

/// <summary>A stage with the state of its approvers, as in "Manager: approved by Bob".</summary>
/// <param name="Label">Null for a single unnamed stage, and if the name would only repeat the group that the stage waits for.</param>
public sealed record StageSummary(string? Label, StageState State, Sentence Text)
{
    private const int MaxNames = 3;

    /// <summary>True for the stage that is open, or in which the request ended.</summary>
    public bool IsCurrent { get; init; }

    internal static IReadOnlyList<StageSummary> AllOf(Approval approval, ProgressSummary progress)
    {
        if (GroundsOf(approval) is Cause.Auto or Cause.Allowance)
            return [];
        return [.. Enumerable.Range(0, approval.Request.Stages.Count).Select(stage => Of(approval, progress, stage))];
    }

    private static StageSummary Of(Approval approval, ProgressSummary progress, int stage)
    {
        var state = StateOf(approval, stage);
        var label = LabelOf(approval, progress, stage, state);
        return new StageSummary(label, state, TextOf(approval, progress, stage, state)) { IsCurrent = stage == approval.Stage };
    }

    private static Cause? GroundsOf(Approval approval) => (approval as Approval.Decided)?.Decision.Cause ?? approval.Ready?.Grounds.Cause;

    private static StageState StateOf(Approval approval, int stage) =>
        (stage - approval.Stage, ApprovalView.StatusOf(approval), GroundsOf(approval)) switch
        {
            _ when stage < approval.Stage => StageState.Passed,
            (0, ApprovalStatus.Approved or ApprovalStatus.Pending, Cause.Votes or Cause.Timeout) => StageState.Passed,
            (0, ApprovalStatus.Rejected, Cause.Votes) => StageState.Rejected,
            (0, ApprovalStatus.Pending, _) => StageState.Open,
            _ => StageState.Later,
        };

    private static string? LabelOf(Approval approval, ProgressSummary progress, int stage, StageState state)
    {
        var stages = approval.Request.Stages;
        if (stages[stage].Name is not { } name)
            return stages.Count == 1 ? null : FormattableString.Invariant($"Stage {stage + 1}");

        var repeatsGroup = state == StageState.Open && progress.Quorum is { WaitingOn: [var only], Needs: null }
            && name.Equals(only.Name, StringComparison.OrdinalIgnoreCase);
        return repeatsGroup ? null : name;
    }

    private static Sentence TextOf(Approval approval, ProgressSummary progress, int stage, StageState state)
    {
        var waiting = state == StageState.Open ? progress.Waiting(MaxNames) : Sentence.Empty;
        var changeVote = ChangeSummary.Of(approval)?.Vote;
        var changes = changeVote?.Stage == stage ? Sentence.Of($"changes requested by {changeVote.By}") : Sentence.Empty;
        var text = Sentence.Join("; ", [Votes(Verdict.Approve, "approved"), Votes(Verdict.Reject, "rejected"), changes, waiting]);
        if (state == StageState.Passed && SkippedStageView.CauseOf(approval, stage) == SkipCause.Timeout)
            return Sentence.Join("; ", [text, Sentence.Plain("passed by timeout")]);
        if (!text.IsEmpty)
            return text;
        if (state == StageState.Passed && approval.Request.Stages[stage].ShareVotes)
            return Sentence.Plain("met by earlier approvals");
        return Sentence.Plain(stage > approval.Stage ? "not started" : "nobody voted");

        Sentence Votes(Verdict verdict, string verb)
        {
            var voters = approval.Votes.Where(vote => vote.Stage == stage && vote.Verdict == verdict && vote != changeVote)
                .Select(vote => vote.By).ToList();
            return voters.Count == 0 ? Sentence.Empty : Sentence.Of($"{verb} by {Sentence.List(voters, most: MaxNames)}");
        }
    }
}
