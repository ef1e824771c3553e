namespace Approvals.Api.Notifications;

public sealed record UnreadCount(long Unread);
