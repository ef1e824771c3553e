using Approvals.Api.Deliveries;
using Approvals.Application.Deliveries;

namespace Approvals.Web.Deliveries;

/// <param name="Titles">The titles of the deliveries' requests, by id.</param>
public sealed record DeliveriesModel(DeliveryQuery Query, DeliveryList Found, IReadOnlyDictionary<Guid, string> Titles, DeliveryFailures Failures, DateTimeOffset Now)
{
    /// <summary>True after the operator has retried a delivery.</summary>
    public bool IsRetried { get; init; }

    public IReadOnlyList<StuckChannel> Stuck { get; init; } = [];
}
