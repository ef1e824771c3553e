using Approvals.Domain.Principals;
using Approvals.Domain.Revoking;

namespace Approvals.Domain.Tests.Revoking;

public sealed class RevocationTests
{
    private static readonly Caller Initiator = Person("ivy").As(Roles.None);

    [Fact]
    public void Requester_initiator_approving_voter_and_operator_can_revoke()
    {
        foreach (var caller in new[] { Rita, Initiator, Ann, Some.Operator })
        {
            var scenario = Granted().After(TimeSpan.FromMinutes(1)).When(Revoke(caller));
            scenario.Decision().Revocation.ShouldBe(new Revocation(caller.Self, "Mistake", scenario.Now));
            (scenario.Decision().Decision.Outcome, scenario.Decision().ValidUntil).ShouldBe((Outcome.Approved, scenario.Now));
        }
    }

    [Fact]
    public void Other_readers_cannot_revoke_and_strangers_learn_nothing()
    {
        foreach (var caller in new[] { Bob, Carl, Auditor })
            Granted().When(Revoke(caller)).ThenRefused(RefusalCode.Forbidden);
        Granted().When(Revoke(Stranger)).ThenRefused(RefusalCode.NotFound);
    }

    [Fact]
    public void Only_an_approved_request_can_be_revoked()
    {
        Given(Requested()).When(Revoke(Rita)).ThenRefused(RefusalCode.NotDecided);
        Given(Requested(), Rejected(Ann)).When(Revoke(Rita)).ThenRefused(RefusalCode.NotApproved);
        Given(Requested(), Cancelled()).When(Revoke(Rita)).ThenRefused(RefusalCode.NotApproved);
    }

    [Fact]
    public void Second_revocation_keeps_the_first() =>
        Granted().When(Revoke(Ann)).After(TimeSpan.FromMinutes(1)).When(Revoke(Rita)).ThenUnchanged().Decision().Revocation!.By.ShouldBe(Ann.Self);

    [Fact]
    public void Earlier_expiration_stays_the_end_of_the_validity() =>
        Granted().After(TimeSpan.FromHours(2)).When(Revoke(Ann)).Decision().ValidUntil.ShouldBe(Start.AddHours(1));

    [Fact]
    public void Erasure_removes_the_reason_but_not_the_revocation() =>
        Granted().When(Revoke(Ann)).When(Erase(Some.Operator)).Decision().Revocation.ShouldBe(new Revocation(Ann.Self, null, Start));

    private static ApprovalCommand.Revoke Revoke(Caller caller) => new(caller, "Mistake");

    /// <summary>Bob rejected, Ann approved, and Carl did not vote.</summary>
    private static Scenario Granted() => Given(Requested(Request(rejections: 2) with { Initiator = Initiator.Self, ValidForMs = 3_600_000 }), Rejected(Bob), Approved(Ann));
}
