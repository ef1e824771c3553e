using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Delegations;

public sealed class ReplacementTests
{
    /// <summary>Ann had her name when the request was made, and has left since.</summary>
    private static readonly Person Left = new(Guid.Parse("0199a0b0-0000-7000-8000-00000000000a"), [new HeldName(Ann.Self, HeldName.Always, Start.AddMinutes(1))]) { IsActive = false };

    private static readonly Person Present = Left with { IsActive = true, Names = [new HeldName(Ann.Self, HeldName.Always)] };

    [Fact]
    public void Requester_replaces_only_an_approver_whose_name_nobody_has()
    {
        var asked = new Scenario().When(Create(Request()));
        asked.When(Replace(Rita, Dora.Self, Present)).ThenRefused(RefusalCode.Forbidden);
        asked.When(Replace(Rita, Dora.Self, null)).ThenRefused(RefusalCode.Forbidden);
        asked.When(Replace(Bob, Dora.Self, Left)).ThenRefused(RefusalCode.Forbidden);
        asked.When(Replace(Rita, Rita.Self, Left)).ThenRefused(RefusalCode.DelegationRefused);
        asked.When(Replace(Rita, Dora.Self, Left)).Last!.Changed.ShouldBeTrue();
        asked.When(Approve(Dora)).Approval.ShouldBeOfType<Approval.Decided>().Votes[0].OnBehalfOf.ShouldBe(Ann.Self);
    }

    [Fact]
    public void Operator_replaces_anybody_within_the_minimum_policy()
    {
        var asked = new Scenario().When(Create(Request()));
        var minimum = new MinimumPolicy([new MinimumPolicyRule { Approvers = [Ann.Self, Bob.Self, Carl.Self] }]);
        asked.When(Replace(Operator, Dora.Self, Present) with { Minimum = minimum }).ThenRefused(RefusalCode.PolicyViolation);
        asked.When(Replace(Operator, Dora.Self, Present)).Last!.Changed.ShouldBeTrue();
        asked.When(Replace(Operator, Dora.Self, Present)).Last!.Changed.ShouldBeFalse("a repeat");
    }

    [Fact]
    public void Requester_or_starter_cannot_be_replaced_because_they_have_no_vote()
    {
        ApprovalRequest[] requests =
        [
            Request() with { Requester = Ann.Self },
            Request() with { Initiator = Ann.Self },
            Request() with { OtherStarters = [Ann.Self] },
        ];
        foreach (var request in requests)
        {
            Given(Requested(request)).When(Replace(Operator, Dora.Self, Present)).ThenRefused(RefusalCode.DelegationRefused);
            var allowed = Given(Requested(request with { AllowSelfApproval = true }));
            allowed.When(Replace(Operator, Dora.Self, Present)).Last!.Changed.ShouldBeTrue();
        }
    }

    private static ApprovalCommand.Replace Replace(Caller by, Principal to, Person? from) => new(by, Ann.Self, to, "Has left.") { FromPerson = from };
}
