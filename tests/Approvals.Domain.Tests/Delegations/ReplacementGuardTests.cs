using Approvals.Domain.OutOfOffice;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests.Delegations;

public sealed class ReplacementGuardTests
{
    private static readonly ApprovalCommand.Replace AnnWithDora = new(Operator, Ann.Self, Dora.Self, "Has left.");
    private static readonly Person Departed = new(Id, []) { IsActive = false };

    [Fact]
    public void Replacement_needs_a_visible_request_at_its_current_version_that_needs_votes() => Given(During(Incident), Requested())
        .When(AnnWithDora with { Caller = Stranger }).ThenRefused(RefusalCode.NotFound)
        .When(AnnWithDora with { IfMatch = [9] }).ThenRefused(RefusalCode.VersionMismatch)
        .When(Approved(Bob)).When(AnnWithDora).ThenRefused(RefusalCode.StageNotOpen);

    [Fact]
    public void Repeated_replacement_changes_nothing() => Given(Requested(), Done(AnnWithDora with { Key = Key("once") }))
        .When(AnnWithDora).ThenUnchanged()
        .When(Approved(Bob)).When(AnnWithDora with { Key = Key("once") }).ThenUnchanged();

    [Fact]
    public void Replaced_approver_cannot_vote_delegate_or_revoke()
    {
        var replaced = Given(Requested(), Done(AnnWithDora));
        ApprovalCommand[] attempts = [Approve(Ann), Reject(Ann), DelegateTo(Ann, Dora), DelegateTo(Ann, Carl), RevokeDelegation(Ann)];
        foreach (var attempt in attempts)
        {
            replaced.When(attempt).ThenRefused(RefusalCode.NotAnApprover).Last!.Refusal!.Detail
                .ShouldBe($"{Operator.Self.Name} replaced you with {Dora.Self.Name} as an approver for this request.");
        }
    }

    [Fact]
    public void End_of_an_absence_does_not_undo_a_replacement()
    {
        var period = new OutOfOfficePeriod(Start.AddDays(-1), Start.AddDays(1), Dora.Self.Text);
        var returned = new Absence(Ann, null) { Replaced = period };

        OutOfOfficeDelegation.CommandToEnd(Given(Requested(), DelegatedTo(Ann, Dora)).Open(), returned).ShouldNotBeNull();
        OutOfOfficeDelegation.CommandToEnd(Given(Requested(), Done(AnnWithDora)).Open(), returned).ShouldBeNull();
    }

    [Fact]
    public void Refusal_for_a_group_says_that_only_a_user_can_be_replaced()
    {
        foreach (var caller in (Caller[])[Operator, Rita])
        {
            Given(Requested(Request(from: [Legal]))).When(AnnWithDora with { Caller = caller, From = Legal })
                .ThenRefused(RefusalCode.DelegationRefused).Last!.Refusal!.Detail.ShouldStartWith("Only a user can be replaced");
        }
    }

    [Fact]
    public void Only_a_user_who_still_has_a_vote_can_be_replaced() =>
        Given(Requested(Request(quorum: 2, from: [Ann.Self, Bob.Self, Legal])), Approved(Ann), DelegatedTo(Bob, Carl))
            .When(AnnWithDora).ThenRefused(RefusalCode.AlreadyVoted)
            .When(AnnWithDora with { From = Legal }).ThenRefused(RefusalCode.DelegationRefused)
            .When(AnnWithDora with { From = Stranger.Self }).ThenRefused(RefusalCode.DelegationRefused)
            .When(AnnWithDora with { From = Bob.Self }).Last!.Refusal!.Detail.ShouldEndWith("Replace the delegate instead.");

    [Fact]
    public void Person_who_has_left_cannot_be_the_replacement() =>
        Given(Requested()).When(AnnWithDora with { ToPerson = Departed }).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Requester_replaces_a_delegate_only_if_the_person_who_received_each_vote_has_left()
    {
        var replace = AnnWithDora with { Caller = Rita, FromPerson = Departed };
        var toAnn = DelegateTo(Bob, Ann) with { ToPerson = Ann.Identified().Person! with { Id = Departed.Id } };
        var toNamesake = DelegateTo(Carl, Ann) with { ToPerson = Ann.Identified().Person };

        Given(Requested(), Done(toAnn))
            .When(replace with { FromPerson = Departed with { IsActive = true } }).ThenRefused(RefusalCode.Forbidden)
            .When(Done(toNamesake)).When(replace).ThenRefused(RefusalCode.Forbidden)
            .When(RevokedDelegation(Carl)).When(replace).Last!.Changed.ShouldBeTrue();
    }

    [Fact]
    public void Operator_key_on_its_creators_run_has_only_the_powers_of_the_requester()
    {
        var key = new Caller(Principal.Service("ci"), [], Roles.Operator | Roles.Requester) { KeyCreators = [Bob.Participant] };

        Given(Requested(Request() with { Requester = key.Self, Initiator = Bob.Self }))
            .When(AnnWithDora with { Caller = key }).ThenRefused(RefusalCode.SelfApproval)
            .When(AnnWithDora with { Caller = key, FromPerson = Departed }).Last!.Changed.ShouldBeTrue();
    }

    [Fact]
    public void Minimum_policy_judges_the_list_in_which_only_the_replaced_approver_has_changed()
    {
        Given(Requested())
            .When(Within(Dora.Self)).ThenRefused(RefusalCode.PolicyViolation)
            .When(Within(Dora.Self, Bob.Self, Carl.Self)).Last!.Changed.ShouldBeTrue();

        static ApprovalCommand Within(params Principal[] approvers) =>
            AnnWithDora with { Minimum = new MinimumPolicy([new MinimumPolicyRule { Approvers = [.. approvers] }]) };
    }

    [Fact]
    public void Replacement_counts_toward_the_delegation_limit()
    {
        var revoked = Enumerable.Repeat(Done(DelegateTo(Ann, Dora), RevokeDelegation(Ann)), Limits.Delegations);

        Given([Requested(), .. revoked]).When(AnnWithDora).ThenRefused(RefusalCode.TooMany);
    }

    [Fact]
    public void Vote_on_an_administration_request_cannot_be_handed_over() =>
        Given(Requested(Request() with { Administration = new("digest") }))
            .When(DelegateTo(Ann, Dora)).ThenRefused(RefusalCode.PolicyViolation)
            .When(AnnWithDora with { Caller = Rita, FromPerson = Departed }).ThenRefused(RefusalCode.PolicyViolation);

    [Fact]
    public void Handing_over_a_vote_needs_a_recent_sign_in_unless_the_change_was_approved() =>
        Given(Requested(Request() with { MaxSignInAgeMs = 60_000 }))
            .When(DelegateTo(Ann, Dora)).ThenRefused(RefusalCode.SignInRequired)
            .When(AnnWithDora).ThenRefused(RefusalCode.SignInRequired)
            .When(AnnWithDora with { Call = new OperatorCall { ApprovalId = Id } }).Last!.Changed.ShouldBeTrue();
}
