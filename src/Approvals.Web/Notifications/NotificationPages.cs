using System.Globalization;
using Approvals.Api.Notifications;
using Approvals.Application.Announcements;
using Approvals.Application.Notifications;
using Approvals.Application.Reading;
using Approvals.Channels.Announcements;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Errors;
using Approvals.Http.Queries;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.Mvc;

namespace Approvals.Web.Notifications;

/// <summary>The in-app notifications of a person. Only the forms on the page mark notifications as read; opening the page does not.</summary>
internal static class NotificationPages
{
    private const string Address = "/notifications";
    private const int MaxAnnouncements = 20;

    /// <summary>Few announcements stay after they were read, because they are above the notifications about requests.</summary>
    private const int MaxReadAnnouncements = 3;

    public static void MapNotificationPages(this RouteGroupBuilder pages)
    {
        pages.MapGet(Address, Show);
        pages.MapGet(Address + "/policy-changes/count", CountAnnouncements);
        var forms = pages.MapForms();
        forms.MapPost(Address + "/policy-changes/read", ReadAnnouncement);
        forms.MapPost(Address + "/{id}/read", Read);
        forms.MapPost(Address + "/read-all", ReadAll);
    }

    private static async Task<IResult> Show(HttpContext context, INotificationStore notifications, INotificationEvents events, IApprovalReader reader, TimeProvider time)
    {
        IReadOnlyList<InvalidQueryValue> unread = [];
        NotificationQuery query;
        try
        {
            // The query is read here and not as a parameter of this method, because a page with an invalid address still shows the list.
            query = await NotificationQuery.BindAsync(context);
        }
        catch (ProblemException fault)
        {
            unread = [.. (fault.Problem.Errors ?? new Dictionary<string, string[]>(StringComparer.Ordinal)).Select(error =>
                new InvalidQueryValue(error.Key, context.Request.Query[error.Key].ToString(), string.Join(' ', error.Value)))];
            query = NotificationQuery.First(context.Request.Query["unread"] == "true");
        }

        var items = await notifications.ListAsync(context.Person(), query.UnreadOnly, query.Limit + 1, query.After, context.RequestAborted);
        var next = items.Count > query.Limit ? Address + QueryString.Create(
            [KeyValuePair.Create<string, string?>("unread", query.UnreadOnly ? "true" : "false"), KeyValuePair.Create<string, string?>("cursor", query.CursorAfter(items[query.Limit - 1]))])
            : null;
        return Page.Of<NotificationPage>(new NotificationModel([.. items.Take(query.Limit)], query.UnreadOnly, next, time.GetUtcNow())
        {
            InvalidValues = unread,
            Announcements = query.After is null ? await AnnouncementsAsync(context, query.UnreadOnly) : [],
            Cursor = query.After is null ? null : context.Request.Query["cursor"].ToString(),
            Events = (await Part.TryAsync(events.FindAsync([.. items.Select(item => item.Id)], context.RequestAborted))).Value ?? new Dictionary<Guid, RecordedEvent>(),
            Requests = (await Part.TryAsync(RequestsAsync(items, context.Person(), reader, context.RequestAborted))).Value ?? [],
        });
    }

    private static async Task<IReadOnlyList<InAppAnnouncement>> AnnouncementsAsync(HttpContext context, bool unreadOnly)
    {
        var announcements = context.RequestServices.GetRequiredService<IInAppAnnouncements>();
        var found = await announcements.ListAsync(context.Person(), MaxAnnouncements, context.RequestAborted);
        return [.. found.Where(item => !item.IsRead), .. found.Where(item => item.IsRead).Take(unreadOnly ? 0 : MaxReadAnnouncements)];
    }

    /// <summary>The number that the Notifications badge adds to the count from the API.</summary>
    private static async Task<IResult> CountAnnouncements(HttpContext context, [FromServices] IInAppAnnouncements announcements) =>
        Results.Text((await announcements.CountUnreadAsync(context.Person(), context.RequestAborted))
            .ToString(CultureInfo.InvariantCulture));

    private static async Task<IResult> ReadAnnouncement(HttpContext context, [FromServices] IInAppAnnouncements announcements)
    {
        await MarkAnnouncementsAsync(context, announcements);
        return new SeeOther(AnnouncementText.Path);
    }

    private static async Task MarkAnnouncementsAsync(HttpContext context, IInAppAnnouncements announcements)
    {
        foreach (var change in AnnouncementField.Read(context.Request.Form["changes"].ToString()).Take(MaxAnnouncements))
            await announcements.MarkReadAsync(context.Person(), change, context.RequestAborted);
    }

    /// <summary>A notification contains no decision or commit subject, because an erasure would miss them there.</summary>
    private static async Task<Dictionary<Guid, Approval>> RequestsAsync(
        IReadOnlyList<InAppNotification> items, Caller person, IApprovalReader reader, CancellationToken aborted)
    {
        var ids = items.Select(notification => notification.ApprovalId).Distinct().ToList();
        if (ids.Count == 0)
            return [];
        var filter = new PendingFilter { Limit = ids.Count, Only = ids, Sort = PendingSort.Created };
        var pending = await reader.PendingAsync(person, filter, aborted);
        var decided = await reader.HistoryAsync(person, new HistoryFilter { Limit = ids.Count, Only = ids }, aborted);
        return decided.Items.UnionBy(pending.Items, approval => approval.Id).ToDictionary(approval => approval.Id);
    }

    private static async Task<IResult> Read(HttpContext context, string id, INotificationStore notifications) =>
        Guid.TryParseExact(id, "D", out var item) && await notifications.MarkReadAsync(context.Person(), item, context.RequestAborted) is not null
            ? new SeeOther($"{Back(context)}#n-{item}")
            : Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);

    private static async Task<IResult> ReadAll(
        HttpContext context, INotificationStore notifications, [FromServices] IInAppAnnouncements announcements)
    {
        Guid? until = Guid.TryParseExact(context.Request.Form["until"].ToString(), "D", out var newest) ? newest : null;
        await notifications.MarkAllReadAsync(context.Person(), until, context.RequestAborted);
        await MarkAnnouncementsAsync(context, announcements);
        return new SeeOther(Back(context));
    }

    /// <summary>The page of the list that had the form.</summary>
    private static string Back(HttpContext context)
    {
        var form = context.Request.Form;
        var query = form["unread"] == "true" ? QueryString.Create("unread", "true") : QueryString.Empty;
        return Address + (form["cursor"].ToString() is { Length: > 0 } cursor ? query.Add("cursor", cursor) : query);
    }
}
