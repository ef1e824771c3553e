using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Participants;

namespace Approvals.Facts.Summary;

/// <summary>What people wrote with a decision. An approver's comment can set a condition, so it matters as much as a reason.</summary>
public static class DecisionReason
{
    /// <summary>The votes whose comments are part of the reason. A place that shows the reason does not repeat them.</summary>
    public static IEnumerable<Vote> QuotedVotes(Approval approval) => approval is Approval.Decided { Decision.Outcome: Outcome.Approved }
        ? approval.Votes.Where(vote => vote.Verdict == Verdict.Approve && !string.IsNullOrWhiteSpace(vote.Comment))
        : [];

    internal static Sentence? Of(Approval.Decided request)
    {
        List<Sentence> lines = [];
        if (!string.IsNullOrWhiteSpace(request.Decision.Reason))
            lines.Add(Sentence.Plain(Credentials.Mask(request.Decision.Reason)));
        lines.AddRange(QuotedVotes(request).Select(vote => Quote(vote, request.Decision)));
        if (request is { AreRemarksLeftOut: true, Decision.Outcome: Outcome.Approved })
            lines.Add(Sentence.Plain("Open the request to read what its approvers wrote."));
        return lines.Count == 0 ? null : Sentence.Join("\n", lines);
    }

    /// <summary>A comment with its author's name is one line, so that no part of it looks like another approver's line.</summary>
    private static Sentence Quote(Vote vote, Decision decision)
    {
        var comment = Credentials.Mask(vote.Comment!);
        if (decision.By is [var only] && only == vote.By)
            return Sentence.Plain(comment);
        return Sentence.Of($"{vote.By}: {comment.ReplaceLineEndings(" ")}");
    }
}
