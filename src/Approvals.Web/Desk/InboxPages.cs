using System.Globalization;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Notifications;
using Approvals.Application.Reading;
using Approvals.Application.Silence;
using Approvals.Domain;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using Approvals.Http.Errors;
using Approvals.Http.Queries;
using Approvals.Web.Guards;
using Approvals.Web.Inbox;
using Approvals.Web.Rendering;

namespace Approvals.Web.Desk;

/// <summary>The inbox. A page that stays open can also request single cards of the list by id.</summary>
internal static class InboxPages
{
    public static void MapInbox(this RouteGroupBuilder pages)
    {
        pages.MapGet("/", Show);
        pages.MapGet("/waiting", CountWaiting);
    }

    private static async Task<IResult> Show(HttpContext context, IApprovalReader reader, DeskReader desk, TimeProvider time)
    {
        if (NamedRows.Ids(context.Request) is { } ids)
            return Page.Of<NamedCards>(await NamedAsync(context, ids, reader, time));
        return context.Person().HasInbox || context.Request.QueryString.HasValue
            ? await desk.ShowQueueAsync(context)
            : await HomePage.ShowAsync(context, reader, time);
    }

    /// <summary>The number for the tab title and the Inbox item.</summary>
    private static async Task<IResult> CountWaiting(HttpContext context, IWaitingCount waiting) =>
        Results.Text((await waiting.CountAsync(context.Person(), context.RequestAborted)).ToString(CultureInfo.InvariantCulture));

    /// <param name="view">The query of the view to show; null for the query of the request itself.</param>
    public static async Task<InboxModel> ReadAsync(HttpContext context, IApprovalReader reader, TimeProvider time, string? view = null)
    {
        var query = WithValidCursor((view is null ? InboxQuery.Read(context.Request) : InboxQuery.Of(view)).For(context.Person()));
        var (person, digest, aborted) = (context.Person(), DigestOf(query), context.RequestAborted);
        var found = query.Status == ApprovalStatus.Pending
            ? await reader.PendingAsync(person, PendingOf(query, PositionOf(query, digest)), aborted)
            : await reader.HistoryAsync(person, DecidedOf(query, person, PositionOf(query, digest)), aborted);
        var next = found.Next is { } end ? (query with { Cursor = Cursor.Write(digest, end) }).Address() : null;
        var now = time.GetUtcNow();
        var groups = query is { Status: ApprovalStatus.Pending, Sort: PendingSort.Deadline }
            ? QueueGroup.Of(found.Items, now, await ReaderTimeZone.FindAsync(context) ?? NamedTimeZone.Utc, await context.RequestServices.GetRequiredService<AgentDirectory>().AllAsync())
            : [new QueueGroup(null, found.Items)];
        // Who goes on to the next request goes down the page.
        return new InboxModel(query, found with { Items = [.. groups.SelectMany(group => group.Items)] }, next, now)
        {
            Groups = groups,
            Policies = await PoliciesAsync(context, found),
            Waiting = query.IsWholeInbox ? await WaitingAsync(context, found) : null,
            Unread = await UnreadAsync(context, found),
            Stranded = await StrandedRows.FindAsync(context, person, found.Items),
            Forecasts = await ForecastsAsync(context, found.Items),
        };
    }

    /// <summary>Includes the policies of the listed requests, because a policy may be deleted or hidden from the approver.</summary>
    private static async Task<IReadOnlyList<string>> PoliciesAsync(HttpContext context, ApprovalList list)
    {
        var policies = context.RequestServices.GetRequiredService<NamedPolicyService>();
        var visible = (await Part.TryAsync(policies.VisibleAsync(context.Person()))).Value ?? [];
        var listed = list.Items.Select(approval => approval.Request.Policy?.Name).OfType<string>();
        return [.. visible.Select(policy => policy.Name).Union(listed, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    /// <summary>Only an inbox with more than one page needs another query.</summary>
    private static async Task<int?> WaitingAsync(HttpContext context, ApprovalList firstPage)
    {
        if (firstPage.Next is null)
            return firstPage.Items.Count + firstPage.Unreadable.Count;
        var waiting = context.RequestServices.GetRequiredService<IWaitingCount>();
        var count = await Part.TryAsync(waiting.CountAsync(context.Person(), context.RequestAborted));
        return count.IsThere ? count.Value : null;
    }

    private static async Task<NamedCardsModel> NamedAsync(HttpContext context, IReadOnlyList<Guid> ids, IApprovalReader reader, TimeProvider time)
    {
        var (query, person, aborted) = (InboxQuery.Read(context.Request).For(context.Person()) with { Cursor = null }, context.Person(), context.RequestAborted);
        var rows = await NamedRows.ReadAsync(
            reader, person, ids,
            () => query.Status == ApprovalStatus.Pending
                ? reader.PendingAsync(person, PendingOf(query, null) with { Only = ids }, aborted)
                : reader.HistoryAsync(person, DecidedOf(query, person, null) with { Only = ids }, aborted),
            time.GetUtcNow(), aborted);
        return new NamedCardsModel(rows, query)
        {
            Unread = await UnreadAsync(context, rows.Matching),
            Stranded = await StrandedRows.FindAsync(context, person, rows.Matching.Items),
            Forecasts = await ForecastsAsync(context, rows.Matching.Items.Concat(rows.Others.Items)),
        };
    }

    private static Task<IReadOnlyDictionary<Guid, SilenceOutcome>> ForecastsAsync(HttpContext context, IEnumerable<Approval> approvals) =>
        context.RequestServices.GetRequiredService<DeadlineForecasts>()
            .FindAllAsync(approvals, context.RequestServices.GetRequiredService<IApprovalReader>(), context.RequestAborted);

    private static async Task<IReadOnlyList<Guid>> UnreadAsync(HttpContext context, ApprovalList list) => list.Items.Count == 0
        ? []
        : (await Part.TryAsync(context.RequestServices.GetRequiredService<IUnreadApprovals>().AmongAsync(context.Person(), [.. list.Items.Select(item => item.Id)], context.RequestAborted))).Value ?? [];

    private static PendingFilter PendingOf(InboxQuery query, PageKey? after) => new()
    {
        Mine = query.Tab == InboxTab.Mine,
        Words = query.Words,
        Priority = query.Priority,
        Policy = query.Policy,
        Service = query.Service,
        Environment = query.Environment,
        WorkflowId = query.WorkflowId,
        Requester = query.Requester,
        IsOwn = query.Tab == InboxTab.Asked,
        Tag = query.Tag,
        Sort = query.Sort,
        Limit = InboxQuery.PageSize,
        After = after,
    };

    /// <summary>For decided approvals, the tab "For me" contains those on which the person voted.</summary>
    private static HistoryFilter DecidedOf(InboxQuery query, Caller caller, PageKey? after) => new()
    {
        Status = query.Status,
        Requester = query.Requester,
        IsOwn = query.Tab == InboxTab.Asked,
        Approver = query.Tab == InboxTab.Mine ? caller.Name : null,
        Policy = query.Policy,
        Service = query.Service,
        Environment = query.Environment,
        WorkflowId = query.WorkflowId,
        Tag = query.Tag,
        Priority = query.Priority,
        Words = query.Words,
        Limit = InboxQuery.PageSize,
        After = after,
    };

    /// <summary>
    /// The position in the cursor; null without a cursor. In the order of deadlines a position may have no time, because an approval may have no
    /// deadline. In the order of priorities a position always has a priority.
    /// </summary>
    private static PageKey? PositionOf(InboxQuery query, byte[] digest) => query.Status == ApprovalStatus.Pending
        ? Cursor.Read(query.Cursor, digest, timeless: query.Sort == PendingSort.Deadline, ranked: query.Sort == PendingSort.Priority)
        : Cursor.Read(query.Cursor, digest);

    private static InboxQuery WithValidCursor(InboxQuery query)
    {
        try
        {
            PositionOf(query, DigestOf(query));
            return query;
        }
        catch (ProblemException)
        {
            return query.FromTheStart("That page doesn't exist for these filters. Showing the first page instead.");
        }
    }

    private static byte[] DigestOf(InboxQuery query) => Cursor.DigestOf("inbox", (query with { Cursor = null }).Address());
}
