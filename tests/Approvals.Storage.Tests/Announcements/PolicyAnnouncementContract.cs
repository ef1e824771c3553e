using Approvals.Application.Announcements;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Domain.Preferences;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Announcements;

public abstract class PolicyAnnouncementContract : JournalContract
{
    [Fact]
    public async Task Announcement_is_planned_once_and_leased_from_the_delivery_queue()
    {
        var announcements = Services.GetRequiredService<IAnnouncementStore>();
        var change = new AnnouncementId("deploy", 2);
        var email = new AnnouncementDelivery(Some.Ann.Self.Text, "email", "ann@example.com");
        await announcements.PlanAsync(change, [email, email with { Channel = "in-app" }], default);
        await announcements.PlanAsync(change, [email with { Destination = "second@example.com" }], default);
        var terms = new LeaseTerms("node", TimeSpan.FromHours(1), [new("email", 10, IDeliveryQueue.UpdatePriority, false)], 10);

        var queue = Services.GetRequiredService<IDeliveryQueue>();
        var leased = await queue.LeaseAsync(WorkQuery.Of(new AllShards().Hosted, 100), terms, default);

        var delivery = leased.ShouldHaveSingleItem();
        (delivery.Event, delivery.Destination, delivery.Note).ShouldBe((NotificationKind.Notice, email.Destination, change.Text));
        delivery.Approval.ShouldBeNull();
        var inApp = Services.GetRequiredService<IInAppAnnouncements>();
        (await inApp.CountUnreadAsync(Some.Ann, default)).ShouldBe(1);
        await inApp.MarkReadAsync(Some.Ann, change, default);
        (await inApp.CountUnreadAsync(Some.Ann, default)).ShouldBe(0);
    }
}
