using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;

namespace Approvals.Domain.Tests.Notifications;

public sealed class DeliveryIdTests
{
    private static readonly Guid Approval = new("0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b");

    [Fact]
    public void Id_of_a_delivery_never_changes()
    {
        // The expected id is a constant, because receivers keep these ids, and a later version has to generate the same ones.
        var id = DeliveryId.Of(Approval, 1, Start, NotificationKind.Requested, "email", "ann@example.com");
        id.ShouldBe(DeliveryId.Of(Approval, 1, Start, NotificationKind.Requested, "email", "ann@example.com"));
        id.ToString().ShouldBe("2cdb189e-9e60-829e-add3-51069cf101af");
        id.Version.ShouldBe(8);
    }

    [Fact]
    public void Id_differs_when_any_part_of_the_delivery_differs() => new[]
    {
        DeliveryId.Of(Approval, 1, Start, NotificationKind.Requested, "email", "ann@example.com"),
        DeliveryId.Of(Approval, 2, Start, NotificationKind.Requested, "email", "ann@example.com"),
        DeliveryId.Of(Approval, 1, Start.AddMilliseconds(1), NotificationKind.Requested, "email", "ann@example.com"),
        DeliveryId.Of(Approval, 1, Start, NotificationKind.Undelivered, "email", "ann@example.com"),
        DeliveryId.Of(Approval, 1, Start, NotificationKind.Requested, "slack", "ann@example.com"),
        DeliveryId.Of(Approval, 1, Start, NotificationKind.Requested, "email", "bob@example.com"),
    }.Distinct().Count().ShouldBe(6);
}
