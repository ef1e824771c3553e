using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Voting;

public sealed class VoterIdentityTests
{
    private static readonly ApprovalRequest TwoLawyers = Request(quorum: 2, from: [Legal]);
    private static readonly Caller Lawyer = Ann.In(Legal).Identified();
    private static readonly Principal Login = Principal.User("octocat");

    [Fact]
    public void Renamed_voter_keeps_one_vote() => Given(Requested(TwoLawyers), Approved(Lawyer))
        .When(Approve(Lawyer.Renamed())).ThenUnchanged()
        .When(Reject(Lawyer.Renamed())).ThenRefused(RefusalCode.AlreadyVoted)
        .ThenResult(result => result.Refusal!.Detail.ShouldContain("Retract it"))
        .When(Retract(Lawyer.Renamed().In())).Then(VoteRetracted(Ann));

    [Fact]
    public void Successor_can_neither_add_to_nor_retract_the_vote_of_the_name() => Given(Requested(TwoLawyers), Approved(Lawyer))
        .When(Approve(Lawyer.Successor())).ThenRefused(RefusalCode.AlreadyVoted)
        .ThenResult(result => result.Refusal!.Detail.ShouldContain("shares a user name"))
        .When(Retract(Lawyer.Successor())).ThenUnchanged();

    [Fact]
    public void Vote_uses_up_every_name_of_the_voter() => Given(Requested(quorum: 2), Approved(Ann.Identified(Bob.Self)))
        .ThenState(approval => QuorumProgress.Of(approval).WaitingOn.ShouldBe([Carl.Self]))
        .When(Approve(Bob)).ThenRefused(RefusalCode.AlreadyVoted);

    [Fact]
    public void Delegation_covers_every_name_of_the_delegator() => Given(Requested(), DelegatedTo(Ann.Identified(Bob.Self), Dora))
        .ThenState(approval => QuorumProgress.Of(approval).WaitingOn.ShouldBe([Dora.Self, Carl.Self]))
        .When(Approve(Bob)).ThenRefused(RefusalCode.NotAnApprover);

    [Fact]
    public void Vote_is_recorded_under_the_name_that_the_request_uses() =>
        Given(Requested(quorum: 2)).When(Approve(Dora.Identified(Bob.Self))).Then(VoteCast(Bob));

    [Fact]
    public void Renamed_delegator_cannot_vote_but_can_revoke() => Given(Requested(TwoLawyers), DelegatedTo(Lawyer, Dora))
        .When(Approve(Lawyer.Renamed())).ThenRefused(RefusalCode.NotAnApprover)
        .When(RevokeDelegation(Lawyer.Successor())).ThenUnchanged()
        .When(RevokeDelegation(Lawyer.Renamed())).Then(DelegationRevoked(Ann));

    [Fact]
    public void Delegated_right_follows_the_person_and_not_the_name() =>
        Given(Requested(TwoLawyers), Done(DelegateTo(Lawyer, Dora) with { ToPerson = Dora.Identified().Person }))
            .When(Approve(Dora.Successor())).ThenRefused(RefusalCode.NotFound)
            .When(Approve(Dora.Renamed())).Then(VoteCast(Dora, onBehalfOf: Ann));

    [Fact]
    public void Alias_of_a_requester_voter_or_delegator_cannot_vote()
    {
        var alias = new Alias(Id, Bob.Self, DateTimeOffset.MaxValue);
        var ann = Lawyer with { Roles = Rita.Roles, Person = Lawyer.Person! with { Aliases = [alias] } };
        var vote = Approve(Bob.In(Legal));

        Given(Done(Create(TwoLawyers with { Requester = Ann.Self }, by: ann))).When(vote).ThenRefused(RefusalCode.SelfApproval);
        Given(Requested(TwoLawyers), DelegatedTo(ann, Dora)).When(vote).ThenRefused(RefusalCode.NotAnApprover);
        Given(Requested(TwoLawyers), Done(Comment(ann))).Open().Aliases.ShouldBeEmpty();
        Given(Requested(TwoLawyers), Approved(ann), Cancelled()).Decision().Aliases.ShouldBeEmpty();
        Given(Requested(TwoLawyers), Approved(ann)).When(vote).ThenRefused(RefusalCode.AlreadyVoted)
            .When(Approved(Carl.In(Legal))).Decision().MayBeApprovedBy(Bob.Participant).ShouldBeTrue();
    }

    [Fact]
    public void Owner_of_a_starters_login_cannot_vote()
    {
        var owner = Lawyer with { Person = Lawyer.Person! with { Logins = [Principal.User("unused"), Login] } };

        RefusalOf(owner, TwoLawyers with { Initiator = Login }).ShouldBe(RefusalCode.SelfApproval);
        RefusalOf(owner, TwoLawyers with { OtherStarters = [Dora.Self, Login] }).ShouldBe(RefusalCode.SelfApproval);
        RefusalOf(owner, TwoLawyers with { OtherStarters = [Dora.Self, Ann.Self] }).ShouldBe(RefusalCode.SelfApproval);
        RefusalOf(owner, TwoLawyers with { Initiator = Bob.Self, OtherStarters = [Dora.Self] }).ShouldBeNull();
    }

    [Fact]
    public void Email_address_that_matches_a_starters_login_cannot_vote()
    {
        var voter = Person("octocat@example.com", Legal);
        var match = new StarterMatch(Login, []) { IsLogin = true };

        RefusalOf(voter, TwoLawyers with { StarterMatches = [match] }).ShouldBe(RefusalCode.SelfApproval);
        RefusalOf(voter, TwoLawyers with { StarterMatches = [match with { IsLogin = false }] }).ShouldBeNull();
        RefusalOf(Lawyer.Identified(voter.Self), TwoLawyers with { Initiator = Login }).ShouldBe(RefusalCode.SelfApproval);
        RefusalOf(voter, TwoLawyers with { Initiator = Login, InitiatorPerson = Id }).ShouldBeNull();
    }

    [Fact]
    public void Refusal_distinguishes_the_requester_from_the_initiator()
    {
        var scenario = Given(Requested(Request() with { Initiator = Ann.Self }));

        scenario.When(Approve(Rita)).Last!.Refusal!.Detail.ShouldContain("your own request");
        scenario.When(Approve(Ann)).Last!.Refusal!.Detail.ShouldContain("you initiated");
        scenario.When(DelegateTo(Bob, Rita)).Last!.Refusal!.Detail.ShouldContain("the requester");
        scenario.When(DelegateTo(Bob, Ann)).Last!.Refusal!.Detail.ShouldContain("the initiator");
    }

    [Fact]
    public void Account_that_was_reset_since_the_creation_cannot_act() =>
        Given(Requested(Request(quorum: 3) with { ExcludesResetAccounts = true }), Approved(Bob))
            .When(Approve(Ann.ResetAt(Start))).ThenRefused(RefusalCode.NotAnApprover)
            .When(DelegateTo(Ann.ResetAt(Start), Dora)).ThenRefused(RefusalCode.NotAnApprover)
            .When(Retract(Bob.ResetAt(Start))).ThenRefused(RefusalCode.NotAnApprover)
            .When(Override(Operator.ResetAt(Start))).ThenRefused(RefusalCode.NotAnApprover)
            .When(Approve(Ann.ResetAt(Start.AddMilliseconds(-1)))).Then(VoteCast(Ann));

    [Fact]
    public void Approval_is_attributed_to_its_voters_and_their_delegators_under_any_name()
    {
        var approved = Given(Requested(TwoLawyers with { RequireMinRejections = 2 }), DelegatedTo(Lawyer, Dora))
            .When(Done(Reject(Carl.In(Legal)), Approve(Dora), Approve(Bob.In(Legal).Identified()))).Decision();

        approved.MayBeApprovedBy(Ann.Renamed().Participant).ShouldBeTrue();
        approved.MayBeApprovedBy(Bob.Renamed().Participant).ShouldBeTrue();
        approved.MayBeApprovedBy(Carl.Participant).ShouldBeFalse();
        Given(Requested(), Overridden(Outcome.Approved)).Decision().MayBeApprovedBy(Operator.Participant).ShouldBeTrue();
    }

    [Fact]
    public void Workload_token_of_another_run_is_not_the_requester() =>
        Given(Requested()).When(Cancel(Rita.As(Roles.Requester | Roles.Operator) with { Run = "7" })).ThenRefused(RefusalCode.NotFound);

    private static RefusalCode? RefusalOf(Caller voter, ApprovalRequest request) =>
        Given(Requested(request)).When(Approve(voter)).Last!.Refusal?.Code;
}
