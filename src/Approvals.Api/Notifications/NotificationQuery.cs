using Approvals.Api.Reading;
using Approvals.Application.Notifications;
using Approvals.Application.Reading;
using Approvals.Http.Queries;

namespace Approvals.Api.Notifications;

public sealed record NotificationQuery(bool UnreadOnly, int Limit, PageKey? After, byte[] Digest)
{
    public static ValueTask<NotificationQuery> BindAsync(HttpContext context)
    {
        var query = new QueryReader(context.Request);
        var unread = query.Flag("unread");
        var limit = query.Number("limit", 1, Lists.MaxLimit, Lists.DefaultLimit);
        var cursor = query.Text("cursor");
        query.ThrowIfInvalid();
        var digest = DigestOf(unread);
        return ValueTask.FromResult(new NotificationQuery(unread, limit, Cursor.Read(cursor, digest), digest));
    }

    /// <summary>The first page of the list.</summary>
    public static NotificationQuery First(bool unreadOnly) => new(unreadOnly, Lists.DefaultLimit, null, DigestOf(unreadOnly));

    private static byte[] DigestOf(bool unreadOnly) => Cursor.DigestOf("notifications", unreadOnly);

    public string CursorAfter(InAppNotification last) => Cursor.Write(Digest, new PageKey(last.CreatedAt, null, last.Id));
}
