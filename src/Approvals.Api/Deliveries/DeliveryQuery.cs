using Approvals.Api.Reading;
using Approvals.Application.Deliveries;
using Approvals.Application.Reading;
using Approvals.Domain.Notifications;
using Approvals.Http.Queries;

namespace Approvals.Api.Deliveries;

/// <summary>The filters and the position of a list of deliveries.</summary>
public sealed record DeliveryQuery(DeliveryStatus? Status, string? Channel, int Limit, PageKey? After)
{
    public static Dictionary<string, DeliveryStatus?> Statuses { get; } =
        Enum.GetValues<DeliveryStatus>().ToDictionary(status => status.ToString().ToLowerInvariant(), status => (DeliveryStatus?)status, StringComparer.Ordinal);

    private byte[] Digest => Cursor.DigestOf("deliveries", Status, Channel);

    public static ValueTask<DeliveryQuery> BindAsync(HttpContext context) => ValueTask.FromResult(Read(context.Request, defaultStatus: null));

    /// <param name="defaultStatus">The status to list if the query has none; null for all.</param>
    /// <exception cref="Http.Errors.ProblemException">A value is invalid (400).</exception>
    public static DeliveryQuery Read(HttpRequest request, DeliveryStatus? defaultStatus)
    {
        var query = new QueryReader(request);
        var read = new DeliveryQuery(query.Word("status", Statuses, defaultStatus), query.Text("channel"), query.Number("limit", 1, Lists.MaxLimit, Lists.DefaultLimit), null);
        var cursor = query.Text("cursor");
        query.ThrowIfInvalid();
        return read with { After = Cursor.Read(cursor, read.Digest) };
    }

    public async Task<DeliveryList> ListAsync(IRecentDeliveries deliveries, CancellationToken cancellationToken)
    {
        var found = await deliveries.ListAsync(Status, Channel, Limit + 1, After, cancellationToken);
        return new([.. found.Take(Limit)], found.Count > Limit ? Cursor.Write(Digest, new PageKey(found[Limit - 1].CreatedAt, null, found[Limit - 1].Id)) : null);
    }
}
