using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Accounts;

public sealed class RedemptionAfterResetTests
{
    /// <summary>A request of version 0.2.0 is in the same state as one whose policy gained the restriction later.</summary>
    [Fact]
    public void Marked_vote_is_redeemed_only_where_an_override_would_be()
    {
        var ann = Principal.User("ann");
        var requester = Cast.Requesters[0];
        var world = new World(1, new PolicyDocument { Stages = [new StageSpec(null, [new RuleSpec([ann.Text], 1)])] });
        world.Submit(new Submission(1, requester.Self, "deploy", 5)).ShouldBeNull();
        var request = world.Requests[0];
        world.ResetPassword(ann, isEmailed: false);
        world.Send(request, new ApprovalCommand.CastVote(world.CallerOf(ann), Verdict.Approve)).Refusal.ShouldBeNull();

        var redeem = Redemptions.Of(requester, "vault");
        world.Try(request, redeem).Refusal.ShouldBeNull();
        world.Try(request, redeem with { AllowedCauses = [Cause.Votes, Cause.Override] }).Refusal.ShouldBeNull();
        world.Try(request, redeem with { AllowedCauses = [Cause.Votes] }).Refusal.ShouldNotBeNull().Detail.ShouldContain("password reset");
    }
}
