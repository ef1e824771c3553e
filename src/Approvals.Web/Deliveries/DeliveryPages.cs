using System.Globalization;
using Approvals.Api.Deliveries;
using Approvals.Application.Deliveries;
using Approvals.Application.Reading;
using Approvals.Channels;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Facts.Naming;
using Approvals.Http.Addresses;
using Approvals.Http.Answers;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Deliveries;

/// <summary>The page on which operators find and retry failed deliveries.</summary>
internal static class DeliveryPages
{
    public static void MapDeliveryPages(this RouteGroupBuilder pages)
    {
        var operators = pages.For(Roles.Operator, "operator");
        operators.MapGet("/deliveries", Show);
        var forms = operators.MapForms();
        forms.MapPost("/deliveries/{id}/retry", Retry);
        forms.MapPost("/deliveries/retry", RetryAll);
    }

    private static async Task<IResult> Show(
        HttpContext context, IRecentDeliveries deliveries, IApprovalReader reader, IEnumerable<IChannel> channels, TimeProvider time)
    {
        var (query, aborted) = (DeliveryQuery.Read(context.Request, DeliveryStatus.Failed), context.RequestAborted);
        var found = await query.ListAsync(deliveries, aborted);
        var approvals = await Task.WhenAll(found.Items.Select(delivery => delivery.ApprovalId).Distinct().Select(id => Part.TryAsync(reader.FindAsync(id, context.Person(), aborted))));
        var titles = approvals.Select(part => part.Value).OfType<Approval>()
            .ToDictionary(approval => approval.Id, approval => RequestName.Of(approval).Line);
        var failures = await deliveries.FailuresAsync(channels.Select(channel => channel.Name), aborted);
        return Page.Of<DeliveriesPage>(new DeliveriesModel(query, found, titles, failures, time.GetUtcNow())
        {
            Retried = RetriedIn(context.Request),
            Channels = [.. channels.Select(channel => channel.Name)],
            Stuck = await deliveries.StuckAsync(aborted),
        });
    }

    private static async Task<IResult> Retry(HttpContext context, string id, DeliveryRetries retries)
    {
        var channel = ChannelIn(context.Request);
        if (!Guid.TryParseExact(id, "D", out var delivery)
            || await retries.RetryAsync(delivery, context.Person(), key: null, context.RequestAborted) is null)
            return Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);
        return Done(channel, retried: 1);
    }

    private static async Task<IResult> RetryAll(HttpContext context, BulkDeliveryRetries retries)
    {
        var channel = ChannelIn(context.Request);
        return Done(channel, await retries.RetryFailedAsync(channel, context.Person(), context.RequestAborted));
    }

    private static string? ChannelIn(HttpRequest request) => DeliveryQuery.Read(request, DeliveryStatus.Failed).Channel;

    private static int? RetriedIn(HttpRequest request) =>
        int.TryParse(request.Query[FormResult.Parameter], NumberStyles.None, CultureInfo.InvariantCulture, out var count) ? count : null;

    private static SeeOther Done(string? channel, int retried) =>
        new("/deliveries" + DeliveriesModel.QueryOf(channel).Add(FormResult.Parameter, retried.ToString(CultureInfo.InvariantCulture)));
}
