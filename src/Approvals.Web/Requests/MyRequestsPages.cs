using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Web.Components;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Approvals.Web.Review;

namespace Approvals.Web.Requests;

/// <summary>The My requests page, which is also the home page of requesters who are not approvers.</summary>
internal static class MyRequestsPages
{
    private const int MaxPending = 50;
    private const int MaxDecided = 20;

    /// <summary>The query with which a request leads back to this page.</summary>
    public static QueryString Back { get; } = QueryString.Create(ListLink.Parameter, "/requests");

    public static void MapMyRequests(this RouteGroupBuilder pages) => pages.MapGet("/requests", ShowAsync);

    public static async Task<IResult> ShowAsync(HttpContext context, IApprovalReader reader, TimeProvider time)
    {
        var (caller, aborted) = (context.Person(), context.RequestAborted);
        // Pending requests are read first, so that a request that is decided between the two reads is not missed.
        var pending = await reader.PendingAsync(caller, new PendingFilter { IsOwn = true, Sort = PendingSort.Deadline, Limit = MaxPending }, aborted);
        var decided = await reader.HistoryAsync(caller, new HistoryFilter { IsOwn = true, Limit = MaxDecided }, aborted);
        var model = new MyRequestsModel(caller, pending with { Items = [.. pending.Items.ExceptBy(decided.Items.Select(item => item.Id), item => item.Id)] }, decided, time.GetUtcNow());
        var policies = context.RequestServices.GetRequiredService<NamedPolicyService>();
        model = model with
        {
            Stranded = await StrandedRows.FindAsync(context, caller, model.Pending.Items),
            Repeatable = await RepeatableRequests.FindAsync(policies, caller, decided.Items),
        };
        return Page.Of<MyRequestsPage>(model);
    }
}
