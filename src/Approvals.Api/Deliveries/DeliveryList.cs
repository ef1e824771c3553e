using Approvals.Application.Deliveries;

namespace Approvals.Api.Deliveries;

/// <param name="NextCursor">Null on the last page.</param>
public sealed record DeliveryList(IReadOnlyList<DeliveryRecord> Items, string? NextCursor);
