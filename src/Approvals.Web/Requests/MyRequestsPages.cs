using Approvals.Application.Reading;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Approvals.Web.Setup;

namespace Approvals.Web.Requests;

/// <summary>The My requests page, which is the home page of users who are not approvers.</summary>
internal static class MyRequestsPages
{
    private const int MaxPending = 50;
    private const int MaxDecided = 20;

    public static void MapMyRequests(this RouteGroupBuilder pages) => pages.MapGet("/requests", ShowAsync);

    public static async Task<IResult> ShowAsync(HttpContext context, IApprovalReader reader, TimeProvider time)
    {
        var (caller, aborted) = (context.Person(), context.RequestAborted);
        // Pending requests are read first, so that a request that is decided between the two reads is not missed.
        var pending = await reader.PendingAsync(caller, new PendingFilter { IsOwn = true, Sort = PendingSort.Deadline, Limit = MaxPending }, aborted);
        var decided = await reader.HistoryAsync(caller, new HistoryFilter { IsOwn = true, Limit = MaxDecided }, aborted);
        var model = new MyRequestsModel(caller, pending with { Items = [.. pending.Items.ExceptBy(decided.Items.Select(item => item.Id), item => item.Id)] }, decided, time.GetUtcNow());
        model = model with { Stranded = await StrandedRows.FindAsync(context, caller, model.Pending.Items) };
        return Page.Of<MyRequestsPage>(model with { Checklist = context.Request.Path == "/" ? await ChecklistPages.ReadAsync(context) : null });
    }
}
