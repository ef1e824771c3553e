using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Voting;

/// <summary>
/// The row that takes an approval out of a person's inbox, because the person has voted or has no say. <see cref="VoteRowVerdict.None"/> removes the
/// row.
/// </summary>
public sealed record VoteRow(Principal Principal, VoteRowVerdict Verdict, DateTimeOffset At)
{
    /// <summary>
    /// The rows that the events of one commit change. Only the last one of each person is needed, because a vote may be cast and retracted in one
    /// commit.
    /// </summary>
    public static IReadOnlyList<VoteRow> Of(IEnumerable<RecordedEvent> events)
    {
        var rows = new List<VoteRow>(1);
        foreach (var recorded in events)
        {
            foreach (var row in OtherStarters(recorded))
                rows.Add(row);
            if (Row(recorded) is { } own)
                rows.Add(own);
        }

        return rows.Count < 2 ? rows : [.. rows.GroupBy(row => row.Principal).Select(same => same.Last())];
    }

    /// <summary>Hides the request from the other users who started the run, because they cannot vote on it.</summary>
    private static IEnumerable<VoteRow> OtherStarters(RecordedEvent recorded)
    {
        if (recorded.Event is not ApprovalEvent.Requested { Request: { OtherStarters: { } names, AllowSelfApproval: false } } requested)
            return [];
        var hidden = requested.IsHiddenFromListedStarters ? names : names.Except(requested.Request.Listed());
        return hidden.Select(name => new VoteRow(name, VoteRowVerdict.Delegated, recorded.At));
    }

    private static VoteRow? Row(RecordedEvent recorded) => recorded.Event switch
    {
        // Who started the run has no say there, like somebody who has delegated it.
        ApprovalEvent.Requested { Request: { Initiator: { } initiator } request } when request.KeepsFromDeciding(initiator) => new(initiator, VoteRowVerdict.Delegated, recorded.At),
        ApprovalEvent.VoteCast vote => new(vote.By, vote.Verdict == Approvals.Domain.Participants.Verdict.Approve ? VoteRowVerdict.Approve : VoteRowVerdict.Reject, recorded.At),
        ApprovalEvent.VoteRetracted retracted => new(retracted.By, VoteRowVerdict.None, recorded.At),
        ApprovalEvent.Delegated delegated => new(delegated.From, VoteRowVerdict.Delegated, recorded.At),
        ApprovalEvent.DelegationRevoked revoked => new(revoked.From, VoteRowVerdict.None, recorded.At),
        _ => null,
    };
}
