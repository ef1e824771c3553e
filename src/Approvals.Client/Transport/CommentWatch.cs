using Approvals.Client.Contracts;

namespace Approvals.Client.Transport;

/// <summary>Passes each new comment to one wait, once. The requester's own comments are left out.</summary>
/// <param name="known">The request as it was last read. Its comments are not new.</param>
internal sealed class CommentWatch(Approval known, Action<Comment> onComment)
{
    private int seen = known.CommentsOfOthers.Count;

    /// <summary>The newest version that was read.</summary>
    public int Version { get; private set; } = known.Version;

    public void Observe(Approval? read)
    {
        if (read is null || read.Version <= Version)
            return;
        Version = read.Version;
        foreach (var comment in read.CommentsOfOthers.Skip(seen))
        {
            seen++;
            onComment(comment);
        }
    }
}
