using Approvals.Domain.Principals;

namespace Approvals.Application.Notices;

/// <summary>The notices to a reader, to the reader's groups and, for an approver, to all approvers.</summary>
public interface IInAppNotices
{
    /// <summary>Unread notices come first. Within each part, the newest comes first.</summary>
    Task<IReadOnlyList<InAppNotice>> ListAsync(Caller reader, int limit, CancellationToken cancellationToken);

    Task<long> CountUnreadAsync(Caller reader, CancellationToken cancellationToken);

    /// <summary>Does nothing if the reader has no notice of this change.</summary>
    Task MarkReadAsync(Caller reader, NoticeId change, CancellationToken cancellationToken);
}
