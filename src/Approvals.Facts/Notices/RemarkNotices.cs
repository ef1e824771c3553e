using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.OutOfOffice;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Facts.Notices;

/// <summary>What other people have said about a pending request, for the places that show no timeline.</summary>
public sealed class RemarkNotices
{
    private const int MostShown = 4;

    private readonly List<Remark> shown;
    private readonly int hidden;

    public RemarkNotices(Approval approval, Func<Principal, bool> isReader)
    {
        var all = RemarksIn(approval).Concat(DelegationsTo(isReader, approval))
            .Where(remark => !isReader(remark.By))
            .OrderBy(remark => remark.At)
            .ToList();
        // One person's later comments must not displace what another person has said.
        var latest = all.GroupBy(remark => remark.By).Select(remarks => remarks.Last()).ToHashSet();
        var chosen = all.OrderBy(remark => (remark.IsRejection, latest.Contains(remark))).TakeLast(MostShown);
        shown = [.. chosen.OrderBy(remark => (!remark.IsRejection, remark.At))];
        hidden = all.Count - shown.Count;
    }

    public IEnumerable<Principal> Authors => shown.Select(remark => remark.By);

    public IEnumerable<RequestNotice> List(ShownNames names)
    {
        foreach (var remark in shown)
        {
            var statement = $"{names.Text(remark.By)} {remark.Verb}";
            var detail = NoticeText.Quotation(remark.Text);
            yield return new(statement) { At = remark.At, Detail = detail, IsInTimeline = true, IsWarning = !remark.IsRoutine };
        }

        if (hidden > 0)
            yield return new($"The request page has {Quantity.Of(hidden, "more comment")}") { IsInTimeline = true };
    }

    private static IEnumerable<Remark> RemarksIn(Approval approval)
    {
        foreach (var vote in approval.Votes)
        {
            if (vote.Verdict == Verdict.Reject)
                yield return new Remark(vote.By, "rejected this request", vote.At, vote.Reason, IsRejection: true);
            else if ((vote.Comment ?? vote.Reason) is { } text && HiddenCharacters.HasVisible(text))
                yield return new Remark(vote.By, "approved with a comment", vote.At, text, IsRejection: false);
        }

        foreach (var comment in approval.Comments)
            yield return new Remark(comment.By, "commented", comment.At, comment.Text, IsRejection: false);
        foreach (var (by, reason, _, at) in approval.Exemptions)
            yield return new Remark(by, "exempted the request from a freeze", at, reason, IsRejection: false, IsRoutine: true);
    }

    /// <summary>The reason for a delegation often tells the delegate what to check. An operator may have written it.</summary>
    private static IEnumerable<Remark> DelegationsTo(Func<Principal, bool> isReader, Approval approval)
    {
        var chain = DelegationChain.Of(approval);
        return chain.Active
            .Where(made => made.Reason is not (null or OutOfOfficeDelegation.Reason) && isReader(chain.HolderOf(made.From)))
            .Select(made => new Remark(made.From, "had their vote delegated", made.At, made.Reason, IsRejection: false, IsRoutine: true));
    }

    private sealed record Remark(Principal By, string Verb, DateTimeOffset At, string? Text, bool IsRejection, bool IsRoutine = false);
}
