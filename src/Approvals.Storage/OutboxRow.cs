using Approvals.Application.Journal;
using Approvals.Domain.Notifications;

namespace Approvals.Storage;

/// <summary>The outbox message of one event: one row, however many recipients it has.</summary>
/// <param name="Event">One of the notifications of this event. They differ only in the recipient.</param>
internal readonly record struct OutboxRow(Notification Event, IReadOnlyList<string> Recipients)
{
    public static List<OutboxRow> Of(JournalEntry entry)
    {
        var (rows, recipients) = (new List<OutboxRow>(1), (List<string>?)null);
        // The notifications are in the order of their events.
        foreach (var notification in entry.Notifications)
        {
            if (recipients is null || rows[^1].Event.Version != notification.Version)
                rows.Add(new OutboxRow(notification, recipients = []));
            if (notification.Recipient != Notification.Nobody)
                recipients.Add(notification.Recipient);
        }

        return rows;
    }
}
