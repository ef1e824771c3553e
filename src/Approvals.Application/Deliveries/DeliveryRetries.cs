using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Domain.Principals;

namespace Approvals.Application.Deliveries;

/// <summary>Retries deliveries for operators, whether they use the API or the page.</summary>
public sealed class DeliveryRetries(IDeliveryLog deliveries, IAdminLog log)
{
    /// <param name="key">The scope of the idempotency key, or null.</param>
    /// <returns>Null if the delivery does not exist.</returns>
    public async Task<DeliveryRecord?> RetryAsync(Guid id, Caller caller, string? key, CancellationToken cancellationToken)
    {
        if (await deliveries.RetryAsync(id, key, cancellationToken) is not { } delivery)
            return null;
        var change = new AdminChange("delivery.retried", $"delivery:{id}", null, new JsonObject { ["channel"] = delivery.Channel })
        {
            Key = key is null ? null : $"delivery.retried:{id}:{key}",
        };
        await log.AppendAsync(AdminCall.Of(caller), [change], approvalId: null, CancellationToken.None);
        return delivery;
    }
}
