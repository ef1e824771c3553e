using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Reading;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;

namespace Approvals.Application.Deliveries;

/// <summary>Retries all failed deliveries, for example after an outage. Concurrent calls queue each delivery once.</summary>
public sealed class BulkDeliveryRetries(IRecentDeliveries deliveries, IAdminLog log)
{
    private const int PageSize = 200;

    /// <param name="channel">Null for all channels.</param>
    /// <returns>The number of deliveries that this call queued.</returns>
    public async Task<int> RetryFailedAsync(string? channel, Caller caller, CancellationToken cancellationToken)
    {
        var count = 0;
        try
        {
            // The cursor only moves to older deliveries, so a delivery that fails again immediately is not retried twice.
            PageKey? after = null;
            while (await deliveries.ListAsync(DeliveryStatus.Failed, channel, PageSize, after, cancellationToken) is [.., var last] page)
            {
                foreach (var delivery in page)
                {
                    if (await deliveries.RetryIfFailedAsync(delivery.Id, cancellationToken))
                        count++;
                }

                after = new PageKey(last.CreatedAt, null, last.Id);
            }

            return count;
        }
        finally
        {
            if (count > 0)
                await LogAsync(channel, count, caller);
        }
    }

    private Task LogAsync(string? channel, int count, Caller caller)
    {
        var retried = new JsonObject { ["channel"] = channel, ["count"] = count };
        var change = new AdminChange("delivery.retried", "delivery:failed", null, retried);
        return log.AppendAsync(AdminCall.Of(caller), [change], approvalId: null, CancellationToken.None);
    }
}
