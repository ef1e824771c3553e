using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Inbox;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Facts.Notices;
using Approvals.Facts.Sources;
using Approvals.Facts.Summary;

namespace Approvals.Application.Review;

/// <summary>
/// Reads what has happened around a pending request. Every place with an Approve button shows the result. All methods throw
/// <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public sealed class RequestNoticeReader(IRelatedRequests requests, IDisplayNames displayNames, IStartGroups groups)
{
    /// <param name="reader">Null for a reader who may see no other request.</param>
    /// <param name="withCommits">True for a place that has no list of commits of its own.</param>
    public async Task<IReadOnlyList<RequestNotice>> ReadAsync(
        Approval approval, Caller? reader, CancellationToken cancellationToken, bool withCommits = false)
    {
        var remarks = new RemarkNotices(approval, author => reader?.Is(author) == true);
        var onlyQuoted = new HashSet<Guid?>();
        var notices = await ReadAsync(approval, remarks, MayRead, withCommits, cancellationToken);
        // A pipeline's key learns nothing about environments that it may be unable to deploy to.
        if (reader is not { Self.IsUser: false } || !approval.IsRequester(reader))
            notices = [.. notices, .. await FindOtherEnvironmentsAsync(approval, cancellationToken)];
        return [.. notices.Select(notice => onlyQuoted.Contains(notice.Related) ? notice with { Related = null } : notice)];

        bool MayRead(Approval other)
        {
            if (reader is null)
                return false;
            if (Visibility.MayRead(other, reader))
                return true;
            onlyQuoted.Add(other.Id);
            return Visibility.MayQuoteToDelegate(other, approval, DelegationChain.Of(approval).ReceivedBy(reader));
        }
    }

    /// <summary>A message quotes only a request that involved its recipient, a delegator, or everyone who is asked now.</summary>
    public async Task<IReadOnlyList<RequestNotice>> ReadForMessageAsync(
        Approval approval, string recipient, CancellationToken cancellationToken)
    {
        var remarks = new RemarkNotices(approval, author => author.Text == recipient);
        var notices = await ReadAsync(approval, remarks, MayRead, withCommits: true, cancellationToken);
        return [.. notices, .. await FindOtherEnvironmentsAsync(approval, cancellationToken)];

        bool MayRead(Approval other)
        {
            var received = Principal.TryParse(recipient, out var holder) ? DelegationChain.Of(approval).ReceivedBy(holder) : [];
            if (Visibility.MayQuoteToDelegate(other, approval, received))
                return true;
            var readers = InboxRow.Of(other).Select(row => row.Principal).ToHashSet(StringComparer.Ordinal);
            var asked = InboxRow.Of(approval).Where(row => row.Open).ToList();
            return readers.Contains(recipient) || (asked.Count > 0 && asked.TrueForAll(row => readers.Contains(row.Principal)));
        }
    }

    /// <summary>For the operator who lifts a freeze, and so lets a ready request or an earlier approval start.</summary>
    public Task<IReadOnlyList<RequestNotice>> ReadForLiftAsync(Approval approval, CancellationToken cancellationToken) =>
        FindAsync(approval, new RemarkNotices(approval, _ => false), _ => true, withCommits: false, cancellationToken);

    private async Task<IReadOnlyList<RequestNotice>> ReadAsync(
        Approval approval, RemarkNotices remarks, Func<Approval, bool> mayRead, bool withCommits, CancellationToken token) =>
        approval is Approval.Pending ? await FindAsync(approval, remarks, mayRead, withCommits, token) : [];

    private async Task<IReadOnlyList<RequestNotice>> FindAsync(
        Approval approval, RemarkNotices remarks, Func<Approval, bool> mayRead, bool withCommits, CancellationToken token)
    {
        var restore = RequestNotices.OfRestore(await requests.FindRestoreAsync(approval, token));
        if (approval.Request.Administration is not null)
            return restore;
        var notices = new RequestNotices(approval, await requests.FindAsync(approval, token), mayRead)
        {
            Predecessor = await requests.FindPredecessorAsync(approval, token),
        };
        var departed = await requests.HasStarterLeftAsync(approval, token) ? approval.Request.StartedBy : null;
        var group = await groups.FindAsync(approval, token);
        var replaced = group is null ? [] : await groups.FindSinceLastStartAsync(approval, group, token);
        var objections = new EarlierObjections(approval, replaced, mayRead);
        var quoted = new[] { notices.Rejection, notices.Duplicate }.OfType<Approval.Decided>().ToList();
        List<Principal> named = [.. quoted.SelectMany(DecisionMakers.NamedIn), .. remarks.Authors, .. objections.Authors];
        if (departed is not null)
            named.Add(departed);
        var namedAt = quoted.Select(other => other.CreatedAt).Append(objections.Since).Min();
        var fullNames = await displayNames.TryFindAsync(named, namedAt, token);
        var names = ShownNames.WholeOf(named, fullNames);
        var grouped = approval with { Group = group };
        var order = OrderNotices.Of(grouped);
        var shipped = approval.Request.Source is null ? null : new ShippedChanges(grouped);
        var commits = withCommits && shipped is not null ? CommitNotes.Of(shipped) : [];
        var related = notices.List(departed, names, token);
        var inherited = objections.List(names, related);
        return [.. restore, .. ShippedChanges.NoticesOf(grouped), .. order, .. related, .. inherited, .. remarks.List(names), .. commits];
    }

    private async Task<IReadOnlyList<RequestNotice>> FindOtherEnvironmentsAsync(Approval approval, CancellationToken token)
    {
        if (approval is not Approval.Pending { Request.Deployment: { } deployment })
            return [];
        if (deployment.Commit is not { } commit)
            return [EnvironmentNotices.WithoutCommit];
        return EnvironmentNotices.Of(deployment, await groups.FindCommitRunsAsync(deployment.Service, commit, token));
    }
}
