using Approvals.Application.Notifications;

namespace Approvals.Api.Notifications;

public sealed record NotificationPage(IReadOnlyList<InAppNotification> Items, string? NextCursor);
