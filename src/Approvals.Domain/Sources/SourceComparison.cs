using Approvals.Common.Checkouts;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Sources;

/// <summary>The only answer to "what has changed since another run?". It serves superseding, warnings and the list of commits.</summary>
/// <param name="Added">The listed commits that the other request does not have, newest first. Empty unless the request is ahead.</param>
/// <param name="IsByAncestry">True if one request lists the other's commit. Otherwise, <paramref name="Added"/> may be incomplete.</param>
public sealed record SourceComparison(CommitOrder Order, IReadOnlyList<SourceCommit> Added, bool IsByAncestry)
{
    public static SourceComparison Unknown { get; } = new(CommitOrder.Unknown, [], IsByAncestry: false);

    /// <summary>How many of the other request's commits follow their newest shared commit. Zero if they list no shared commit.</summary>
    public int Missing { get; init; }

    public bool IsBehind => Order == CommitOrder.Behind;

    /// <param name="other">Null if the other request is no longer stored.</param>
    public static SourceComparison Of(Approval approval, Approval? other)
    {
        if (approval.Request.Source is not { } own || other?.Request.Source is not { } theirs || !IsSameRepository(own, theirs))
            return Unknown;
        var missing = own.Commits.Any(theirs.Lists) ? theirs.Commits.TakeWhile(commit => !own.Lists(commit)).Count() : 0;
        return Compare(approval, other) with { Missing = missing };
    }

    /// <summary>A committer's clock can be wrong, so a time in the future counts as the time at which the request was created.</summary>
    public static DateTimeOffset TimeOf(SourceCommit commit, Approval approval) =>
        commit.At < approval.CreatedAt ? commit.At : approval.CreatedAt;

    private static SourceComparison Compare(Approval approval, Approval other)
    {
        var own = approval.Request.Source!;
        var theirs = other.Request.Source!;
        if (own.Head.Id == theirs.Head.Id)
            return new SourceComparison(CommitOrder.Same, [], IsByAncestry: true);
        if (theirs.Lists(own.Head))
            return new SourceComparison(CommitOrder.Behind, [], IsByAncestry: true);
        if (own.Lists(theirs.Head))
        {
            var since = own.Commits.TakeWhile(commit => commit.Id != theirs.Head.Id).ToList();
            return new SourceComparison(CommitOrder.Ahead, since, IsByAncestry: true);
        }

        var ownTime = TimeOf(own.Head, approval);
        var theirTime = TimeOf(theirs.Head, other);
        if (ownTime == theirTime)
            return Unknown;
        if (ownTime < theirTime)
            return new SourceComparison(CommitOrder.Behind, [], IsByAncestry: false);
        var added = own.Commits.Any(theirs.Lists)
            ? own.Commits.TakeWhile(commit => !theirs.Lists(commit))
            : own.Commits.TakeWhile(commit => TimeOf(commit, approval) > theirTime);
        return new SourceComparison(CommitOrder.Ahead, [.. added], IsByAncestry: false);
    }

    /// <summary>
    /// Hosts are not compared, because SSH often reaches a server under another name. Some servers also have another path for SSH, so
    /// a shared commit identifies a repository with the same name, or with no known name.
    /// </summary>
    private static bool IsSameRepository(Source one, Source other)
    {
        if (one.Repository == other.Repository)
            return true;
        var first = RepositoryUrl.Parse(one.Repository);
        var second = RepositoryUrl.Parse(other.Repository);
        if (first is null || second is null)
            return one.Commits.Any(other.Lists);
        if (first.Path.Equals(second.Path, StringComparison.OrdinalIgnoreCase))
            return true;
        return first.Name.Equals(second.Name, StringComparison.OrdinalIgnoreCase) && one.Commits.Any(other.Lists);
    }
}
