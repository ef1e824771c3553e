using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Voting;

public sealed class VoteRefusalTests
{
    [Theory]
    [InlineData(4, "u1, u2, u3, u4")]
    [InlineData(5, "u1, u2, u3 and 2 more")]
    public void Early_voter_learns_whom_the_open_stage_awaits(int approvers, string awaited)
    {
        var first = OneOf([.. Enumerable.Range(1, approvers).Select(number => Principal.User($"u{number}"))]);

        Given(Requested(Request(stages: [StageOf(first), StageOf(OneOf(Ann.Self))])))
            .When(Approve(Ann)).Last!.Refusal!.Detail.ShouldBe($"Your stage is not open yet. Waiting for {awaited}.");
    }

    [Fact]
    public void Late_voter_learns_that_the_stage_has_closed() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Carl.Self))])), Approved(Ann))
            .When(Approve(Bob)).Last!.Refusal!.Detail.ShouldStartWith("Your stage has closed.");

    [Theory]
    [InlineData(300_000L, "5 minutes")]
    [InlineData(90_000L, "90 seconds")]
    public void Sign_in_refusal_states_the_limit_and_the_remedy(long maxAgeMs, string limit)
    {
        var scenario = Given(Requested(Request() with { MaxSignInAgeMs = maxAgeMs }), Minutes(6));
        var signedIn = Ann with { SignIn = new SignInProof(SignInMethod.Password, Start) };

        scenario.When(Approve(signedIn)).Last!.Refusal!.Detail.ShouldEndWith($"within the last {limit}. Sign in again.");
        scenario.When(Approve(Ann)).Last!.Refusal!.Detail.ShouldEndWith("does not show when a person signed in.");
    }

    [Fact]
    public void Only_a_sign_in_limit_sends_voters_to_the_review_page()
    {
        SignInRule.ReviewReasonOf(Request()).ShouldBeNull();
        SignInRule.ReviewReasonOf(Request() with { MaxSignInAgeMs = 60_000 }).ShouldNotBeNull();
    }

    [Fact]
    public void Old_session_is_refused_only_on_an_administration_request()
    {
        var vote = Approve(Ann with { HasOldSignIn = true });

        Given(Requested()).When(vote).Then(VoteCast(Ann), Decided(Outcome.Approved));
        Given(Requested(Request() with { Administration = new("digest") })).When(vote).ThenRefused(RefusalCode.SignInRequired);
    }

    [Fact]
    public void Missing_role_is_named_and_is_reported_before_self_approval() => Given(Requested())
        .When(Approve(Rita.As(Roles.Requester))).Last!.Refusal!.Detail.ShouldBe("This action requires the approver role.");

    [Theory]
    [InlineData(true, Roles.Approver)]
    [InlineData(false, Roles.None)]
    public void Channel_gives_the_role_only_to_a_person_who_has_not_left(bool isActive, Roles roles)
    {
        var identity = Ann.Identified().Person! with { IsActive = isActive };

        NamedCaller.For(Given(Requested()).Open(), Ann.Self, [], hasLostRole: false, Channel.Slack, identity: identity)
            .Roles.ShouldBe(roles);
    }

    [Fact]
    public void Service_under_a_named_policy_does_not_fill_a_rule_for_anyone()
    {
        var bot = new Caller(Principal.Service("bot"), [], Roles.Approver);
        var stage = StageOf(OneOf(bot.Self), OneOf()) with { ShareVotes = true };

        Given(Requested(Request(stages: [stage]) with { Policy = new("deploy", 1) })).When(Approve(bot)).Then(VoteCast(bot));
        Given(Requested(Request(stages: [stage]))).When(Approve(bot)).Then(VoteCast(bot), Decided(Outcome.Approved));
    }
}
