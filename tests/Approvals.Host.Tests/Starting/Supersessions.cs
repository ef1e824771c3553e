using Approvals.Application.Reading;
using Approvals.Channels.Deliveries;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Starting;

internal static class Supersessions
{
    /// <summary>Processes the requests' outbox messages again, as a node does after a crash, but waits for the result.</summary>
    public static async Task RepeatAsync(IServiceProvider services, params string[] ids)
    {
        foreach (var id in ids)
        {
            var approval = (await services.GetRequiredService<IApprovalReader>().FindAsync(Guid.Parse(id), CancellationToken.None))!;
            var message = new OutboxMessage
            {
                ApprovalId = approval.Id,
                Version = 1,
                Event = NotificationKind.Requested,
                Priority = Priority.Normal,
                Channels = [],
                Recipients = [],
                Approval = approval,
                CreatedAt = approval.CreatedAt,
                Now = approval.CreatedAt,
            };
            await Task.WhenAll(services.GetRequiredService<PendingSupersessions>().Start([message], CancellationToken.None).Values);
        }
    }
}
