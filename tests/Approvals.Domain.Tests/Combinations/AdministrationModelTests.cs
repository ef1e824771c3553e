using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Combinations.Simulation;
using Approvals.Testing;

namespace Approvals.Domain.Tests.Combinations;

/// <summary>Runs the model's operations on administration requests whose creator passed the terms of a random policy.</summary>
public sealed class AdministrationModelTests
{
    [Fact]
    public void Only_the_votes_of_listed_people_approve_an_administration_request()
    {
        var approved = 0;
        Rounds.Each(Rounds.Of(150), seed =>
        {
            var random = new Random(seed);
            var world = new World(seed, RandomPolicies.Next(random));
            Principal[] listed = [random.Pick(Cast.Groups), random.Pick(Cast.Names), Cast.Operator.Self];
            var rule = new Rule([.. listed.Distinct()], random.Pick([1, 2]));
            var request = Propose(world, rule);
            var operations = new Operations(random, world);
            for (var step = 0; step < 30 && request.IsPending; step++)
                operations.Next().Run(world);
            world.Send(request, new ApprovalCommand.Supersede(Guid.Empty));

            request.Ledger.Has<ApprovalEvent.Delegated>().ShouldBeFalse();
            request.Ledger.Has<ApprovalEvent.Escalated>().ShouldBeFalse();
            (request.Ledger.Decision?.Cause is Cause.Override or Cause.Superseded or Cause.Allowance).ShouldBeFalse();
            var voters = request.Ledger.Ballots.ConvertAll(ballot => ballot.Rights[0].Owner);
            voters.ShouldAllBe(voter => voter.Self.IsUser && voter.Self != Cast.Operator.Self);
            voters.ShouldAllBe(voter => listed.Contains(voter.Self) || voter.Groups.Intersect(listed).Any());
            request.State.Votes.ShouldAllBe(vote => vote.ResetBy == null);
            if (!request.IsApproved)
                return;
            approved++;
            request.Ledger.Decision!.Cause.ShouldBe(Cause.Votes);
            voters.DistinctBy(voter => voter.Self).Count().ShouldBeGreaterThanOrEqualTo(rule.Min);
            world.Try(request, Redemptions.Of(Cast.Operator with { Roles = Roles.Requester }, "production")).Changed.ShouldBeFalse();
        });

        approved.ShouldBeGreaterThan(0);
    }

    private static TrackedRequest Propose(World world, Rule rule)
    {
        var terms = world.Policy.Terms() with
        {
            Requester = Cast.Operator.Self,
            Policy = world.Policy.Reference,
            Stages = [new Stage(null, [rule])],
            Administration = new AdministrationMark("digest"),
        };
        var request = new TrackedRequest(world.IdOf(1000), new Submission(1000, Cast.Operator.Self, "deploy", 5), world.Policy);
        var create = new ApprovalCommand.Create(Cast.Operator, terms, new MinimumPolicy([new MinimumPolicyRule { MinApprovers = 9 }]))
        {
            Allowance = new AllowanceReference(Guid.Empty, [Cast.Operator.Self]),
        };
        world.Send(request, create).Refusal.ShouldBeNull();
        world.Requests.Add(request);
        return request;
    }
}
