using Approvals.Application.Deliveries;
using Approvals.Application.Health;
using Approvals.Application.Journal;
using Approvals.Channels;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Cluster;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Cluster;

/// <summary>The System status page. Auditors and operators may read it, and only operators may drain a node.</summary>
internal static class ClusterPages
{
    public static void MapClusterPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/cluster", Show);
        pages.MapForms().MapPost("/cluster/drain", Drain);
    }

    private static async Task<IResult> Show(
        HttpContext context,
        ClusterReader cluster,
        ICheckReports checks,
        IRecentDeliveries deliveries,
        IEnumerable<IChannel> channels,
        TimeProvider time)
    {
        ClusterView view;
        ClusterDuties duties;
        try
        {
            view = await cluster.ReadAsync(context.Person(), context.RequestAborted);
            duties = await cluster.ReadDutiesAsync(context.Person(), context.RequestAborted);
        }
        catch (JournalException) when (checks.Latest.Any(check => check.Status == CheckStatus.Failing))
        {
            // The reader checks the caller's role before it queries. The failing check probably explains why the query failed.
            return Page.Of<ChecksOnlyPage>(new ChecksOnlyModel(checks.Latest, time.GetUtcNow()));
        }

        var failures = await Part.TryAsync(deliveries.FailuresAsync(channels.Select(channel => channel.Name), context.RequestAborted));
        return Page.Of<ClusterPage>(new ClusterModel(view, context.Person().Is(Roles.Operator), context.Request.Query["leaving"])
        {
            Now = time.GetUtcNow(),
            Failures = failures.Value,
            Duties = duties,
        });
    }

    private static async Task<IResult> Drain(HttpContext context, ClusterReader cluster) =>
        await cluster.DrainAsync(context.Person(), context.Request.Form["node"].ToString(), key: null, context.RequestAborted) is { } node
            ? new SeeOther("/cluster" + QueryString.Create("leaving", node))
            : Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);
}
