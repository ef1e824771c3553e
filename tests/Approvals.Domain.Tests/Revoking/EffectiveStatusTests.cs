using Approvals.Domain.Receipts;

namespace Approvals.Domain.Tests.Revoking;

public sealed class EffectiveStatusTests
{
    private static readonly DateTimeOffset Expiry = Start.AddHours(1);

    private static readonly PastStep RequestedForOneHour = Requested(Request() with { ValidForMs = 3_600_000 });

    [Fact]
    public void Approval_holds_until_the_millisecond_at_which_it_expires()
    {
        var approval = Given(RequestedForOneHour, Approved(Ann)).Approval!;
        approval.EffectiveStatusAt(Expiry.AddMilliseconds(-1)).ShouldBe(EffectiveStatus.Approved);
        approval.EffectiveStatusAt(Expiry).ShouldBe(EffectiveStatus.Expired);
        Given(Requested(), Approved(Ann)).Approval!.EffectiveStatusAt(DateTimeOffset.MaxValue).ShouldBe(EffectiveStatus.Approved);
    }

    [Fact]
    public void Only_an_approved_request_expires()
    {
        Given(RequestedForOneHour).Approval!.EffectiveStatusAt(Expiry).ShouldBe(EffectiveStatus.Pending);
        Given(RequestedForOneHour, Rejected(Ann)).Approval!.EffectiveStatusAt(Expiry).ShouldBe(EffectiveStatus.Rejected);
        Given(RequestedForOneHour, Cancelled()).Approval!.EffectiveStatusAt(Expiry).ShouldBe(EffectiveStatus.Cancelled);
    }

    [Fact]
    public void Revocation_applies_on_a_lagging_clock_and_outlasts_the_expiry()
    {
        var revoked = Given(RequestedForOneHour, Approved(Ann), Minutes(5)).When(new ApprovalCommand.Revoke(Ann, "Mistake")).Decision();
        revoked.EffectiveStatusAt(Start).ShouldBe(EffectiveStatus.Revoked);
        revoked.EffectiveStatusAt(Expiry).ShouldBe(EffectiveStatus.Revoked);
        ReceiptView.Of(revoked).Revoked.ShouldBe(new ReceiptRevocation(Ann.Self, Start.AddMinutes(5)));
    }
}
