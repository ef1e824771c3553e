using Approvals.Application.Notices;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.Notifications;

/// <summary>The form field that names the notices on a page, so that one that arrived later is not marked as read.</summary>
internal static class NoticeField
{
    public static string Write(IEnumerable<InAppNotice> items) => string.Join(' ', items.Select(item => item.Change.Text));

    /// <summary>Skips anything that does not name a change.</summary>
    public static IEnumerable<NoticeId> Read(string text) => text.Split(' ').Select(NoticeId.Parse).OfType<NoticeId>()
        .Where(change => change.Source == NoticeId.Log || PolicyValidator.IsName(change.Source));
}
