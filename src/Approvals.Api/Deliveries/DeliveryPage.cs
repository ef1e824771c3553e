using Approvals.Application.Deliveries;

namespace Approvals.Api.Deliveries;

public sealed record DeliveryPage(IReadOnlyList<DeliveryRecord> Items);
