using System.Globalization;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Facts.Summary;

/// <summary>The votes that a request has and needs. Approvals are counted per stage.</summary>
public sealed class ProgressSummary
{
    private readonly Approval approval;

    internal ProgressSummary(Approval approval) => this.approval = approval;

    public QuorumProgress Quorum => field ??= QuorumProgress.Of(approval);

    /// <summary>Such as <c>1 of 2</c>, or with several stages <c>Stage 2 of 3 (security): 1 of 2</c>.</summary>
    public string Count => HasSeveralStages ? $"Stage {Position(approval.Stage)}: {Votes}" : Votes;

    /// <summary>The noun that follows <see cref="Count"/>.</summary>
    public string Unit => Quorum.Required == 1 ? "approval" : "approvals";

    /// <summary>The count for a list row, which has no room for the name of the stage.</summary>
    public string ShortCount =>
        HasSeveralStages ? string.Create(CultureInfo.InvariantCulture, $"Stage {approval.Stage + 1}: {Votes}") : Votes;

    /// <summary>Each stage with its votes. Empty if a rule or an allowance made votes unnecessary.</summary>
    public IReadOnlyList<StageSummary> Stages => field ??= StageSummary.AllOf(approval, this);

    private bool HasSeveralStages => approval.Request.Stages.Count > 1;

    private string Votes => string.Create(CultureInfo.InvariantCulture, $"{Quorum.Approved} of {Quorum.Required}");

    /// <summary>Returns <c> in stage 2 of 3 (security)</c> with a leading space, or an empty string if there is only one stage.</summary>
    public string InStage(int index) => HasSeveralStages ? $" in stage {Position(index)}" : "";

    /// <summary>The approvers that the open stage needs, such as <c>ann or bob</c> or <c>1 of admins, or 1 more of dev</c>.</summary>
    /// <param name="most">The longest list of names.</param>
    public Sentence Approvers(int most = Sentence.MaxListed)
    {
        if (Quorum.Needs is { } sets)
            return Sentence.Join(", or ", sets.Select(rules => Sentence.Join(" and ", rules.Select(rule => Missing(rule, most)))));
        if (Quorum.WaitingOn.Count == 0)
            return Sentence.Plain("any approver");

        var conjunction = Quorum.Required - Quorum.Approved == 1 ? "or" : "and";
        return Sentence.List(Quorum.WaitingOn, conjunction, most);
    }

    /// <summary>Such as <c>waiting for ann or bob</c>.</summary>
    public Sentence Waiting(int most) => Sentence.Of($"waiting for {Approvers(most)}");

    /// <returns>Null unless one more approval can complete the last stage.</returns>
    public string? NextApproval(bool isHeld)
    {
        var isLastStage = approval.Stage == approval.Request.Stages.Count - 1;
        if (!isLastStage || Quorum.Required - Quorum.Approved != 1)
            return null;

        // With several rules, the result depends on who votes. During a hold, a vote can still be retracted.
        var hasOneRule = Quorum.Needs is null && approval.OpenStage.Rules.Count == 1;
        return hasOneRule && !isHeld ? "The next approval is final." : "The next approval can be final.";
    }

    private static Sentence Missing(MissingVotes rule, int most)
    {
        var count = Sentence.Of($"{rule.Missing}{(rule.Approved > 0 ? " more" : "")}");
        var names = Sentence.List(rule.From, "or", most);
        return rule switch
        {
            { From: [] } => Sentence.Of($"{count} {(rule.Missing == 1 ? "approver" : "approvers")}"),
            { From: [{ Kind: not PrincipalKind.Group }], Missing: 1 } => names,
            _ => Sentence.Of($"{count} of {names}"),
        };
    }

    private string Position(int index)
    {
        var stages = approval.Request.Stages;
        var position = string.Create(CultureInfo.InvariantCulture, $"{index + 1} of {stages.Count}");
        return stages[index].Name is { } name ? $"{position} ({name})" : position;
    }
}
