namespace Approvals.Application.Notices;

/// <summary>A notice as one reader sees it in the app.</summary>
public sealed record InAppNotice(NoticeId Change, RuleNotice Notice, bool IsRead);
