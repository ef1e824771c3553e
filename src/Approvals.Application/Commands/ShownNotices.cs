using Approvals.Domain;
using Approvals.Facts.Notices;

namespace Approvals.Application.Commands;

/// <summary>What a form showed to a voter. <see cref="ApprovalCommandService"/> checks it, and never sends it to another node.</summary>
/// <param name="Current">The request as it was read when the form was submitted.</param>
/// <param name="Keys">The <see cref="NoticeKeys"/> that the form contained.</param>
public sealed record ShownNotices(Approval Current, string Keys)
{
    /// <summary>The refusal of an approving vote whose form lacked a current notice, or promised a hold that has changed.</summary>
    public static Refusal Outdated { get; } = new(
        RefusalCode.VersionMismatch,
        "Your vote wasn't recorded, because there is new information about this request. Read it, and try again.");
}
