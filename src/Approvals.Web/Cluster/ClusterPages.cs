using Approvals.Api.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Cluster;

/// <summary>The cluster page: the nodes and how much work waits. Auditors and operators may read it; only operators may drain a node.</summary>
internal static class ClusterPages
{
    public static void MapClusterPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/cluster", Show);
        pages.MapForms().MapPost("/cluster/drain", Drain);
    }

    private static async Task<IResult> Show(HttpContext context, ClusterReader cluster, IRecentDeliveries deliveries, TimeProvider time) => Page.Of<ClusterPage>(new ClusterModel(
        await cluster.ReadAsync(context.Person(), context.RequestAborted), context.Person().Is(Roles.Operator), context.Request.Query["leaving"])
    { Now = time.GetUtcNow(), Failures = (await Part.TryAsync(deliveries.FailuresAsync(context.RequestAborted))).Value });

    private static async Task<IResult> Drain(HttpContext context, ClusterReader cluster) =>
        await cluster.DrainAsync(context.Person(), context.Request.Form["node"].ToString(), key: null, context.RequestAborted) is { } node
            ? new SeeOther("/cluster" + QueryString.Create("leaving", node))
            : Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);
}
