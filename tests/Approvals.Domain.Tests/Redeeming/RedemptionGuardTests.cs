using Approvals.Domain.Holds;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Domain.Tests.Redeeming;

public sealed class RedemptionGuardTests
{
    private static readonly ApprovalRequest Deploy = Request() with { Policy = new("deploy", 1), ValidForMs = 600_000 };

    private static readonly ApprovalCommand.Redeem Redeem =
        new(Rita, "vault") { IsAudienceAllowed = true, TokenId = Id, KeyId = "key", LifetimeMs = 60_000 };

    [Fact]
    public void Only_the_requester_redeems_the_current_version() => Given(Requested(Deploy), Approved(Ann))
        .When(Redeem with { Caller = Stranger }).ThenRefused(RefusalCode.NotFound)
        .When(Redeem with { Caller = Ann.As(Roles.Approver | Roles.Requester) }).ThenRefused(RefusalCode.Forbidden)
        .When(Redeem with { IfMatch = [1] }).ThenRefused(RefusalCode.VersionMismatch);

    [Fact]
    public void Retry_needs_the_same_body_and_a_token_that_has_not_expired() =>
        Given(Requested(Deploy), Approved(Ann), Done(Redeem with { Key = Key("once") }))
            .When(Redeem with { Key = Key("once", "other") }).ThenRefused(RefusalCode.IdempotencyKeyReused)
            .When(Minutes(1)).When(Redeem).ThenRefused(RefusalCode.AlreadyRedeemed);

    [Theory]
    [InlineData(5, true)]
    [InlineData(15, false)]
    public void Restore_prevents_the_redemption_and_is_the_cause_only_if_the_approval_was_still_valid(int minutes, bool isCause)
    {
        var restored = Given(Requested(Deploy), Approved(Ann)).Decision() with { RestoredAt = Start.AddMinutes(minutes) };
        var facts = StartFacts.LoadedWith(restored, FreezeSet.None);

        Decider.Decide(Id, restored, facts, Redeem, Start).Refusal!.Code.ShouldBe(RefusalCode.Expired);
        restored.IsExpiredByRestore.ShouldBe(isCause);
    }
}
