using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Application.Tests.Allowances;

/// <summary>A grant approves the matching requests that are already waiting. The tests use the thread pool, because <see cref="Turns"/> resumes calls inline.</summary>
public sealed class WaitingRequestTests
{
    private static readonly Caller Agent = new(Principal.Service("agent"), [], Roles.Requester);
    private static readonly Caller Ann = new(Principal.User("ann"), [], Roles.Approver);
    private static readonly Caller Bob = new(Principal.User("bob"), [], Roles.Approver);
    private static readonly CreateApprovalRequest Draft = new() { Title = "Run", Context = new RawJson("""{"tool":"write"}""") };

    [Fact]
    public Task Oldest_covered_requests_are_approved_up_to_the_count() => Task.Run(() =>
    {
        var world = new World(1);
        var ofGranter = world.Create(Draft with { Initiator = "user:ann" });
        var ids = Enumerable.Range(0, 5).Select(_ => world.Create(Draft)).ToList();
        world.Finish(world.Grant(ids[1], 3)).ShouldBeOfType<Approval.Decided>().Allowance!.Left.ShouldBe(0);
        world.ApprovedBy(ids[1]).ShouldBe([ids[0], ids[2], ids[3]]);
        world.Database.Store.Find(ofGranter).ShouldBeOfType<Approval.Pending>();
    });

    [Fact]
    public Task Requests_that_are_not_covered_do_not_hide_later_ones() => Task.Run(() =>
    {
        var world = new World(1);
        for (var i = 0; i < Allowance.MaxUses; i++)
            world.Create(Draft with { Initiator = "user:ann" });
        var (granting, waiting) = (world.Create(Draft), world.Create(Draft));
        world.Finish(world.Grant(granting, 1));
        world.ApprovedBy(granting).ShouldBe([waiting]);
    });

    [Fact]
    [Trait("Tier", "CI")]
    public Task Uses_equal_approvals_when_two_nodes_create_cancel_and_reject_concurrently() => Task.Run(() => Rounds.Each(Rounds.Of(300), seed =>
    {
        var world = new World(seed);
        var ids = Enumerable.Range(0, 6).Select(_ => world.Create(Draft)).ToList();
        var grant = world.Grant(ids[0], 3);
        world.Advance(seed % 8);
        var other = world.StartNode(MinimumPolicy.None);
        var reject = other.SendAsync(ids[2], new ApprovalCommand.CastVote(Bob, Verdict.Reject) { Reason = "No" });
        Task<CommandResult>[] calls = [grant, reject, other.SendAsync(ids[1], new ApprovalCommand.Cancel(Agent, null)), other.CreateAsync(Agent, Draft, null), world.Node.CreateAsync(Agent, Draft, null)];
        Array.ForEach(calls, call => world.Finish(call));
        var approved = world.ApprovedBy(ids[0]);
        approved.Count.ShouldBe(3);
        approved.Contains(ids[2]).ShouldBe(reject.Result.Refusal is not null);
    }));

    [Fact]
    public Task Policy_change_at_any_step_before_the_commit_prevents_the_approval() => Task.Run(() =>
    {
        for (var steps = 0; steps < 10; steps++)
        {
            var world = new World(1);
            var (granting, waiting) = (world.Create(Draft), world.Create(Draft));
            var grant = world.Grant(granting, 1);
            world.Advance(steps);
            var wasApproved = world.Database.Store.Find(waiting) is Approval.Decided;
            world.WritePolicy();
            world.Finish(grant);
            world.ApprovedBy(granting).Count.ShouldBe(wasApproved ? 1 : 0);
        }
    });

    [Fact]
    public Task Granter_who_lost_the_permission_approves_nothing() => Task.Run(() =>
    {
        var world = new World(1);
        var (granting, _) = (world.Create(Draft), world.Create(Draft));
        world.Database.WithoutRights.Add(Ann.Self);
        world.Finish(world.Grant(granting, 1));
        world.ApprovedBy(granting).ShouldBeEmpty();
    });

    [Fact]
    public Task Minimum_policy_that_became_stricter_applies_to_waiting_requests() => Task.Run(() =>
    {
        foreach (var rule in new MinimumPolicyRule[] { new() { Policy = "tools", AllowAllowances = false }, new() { Policy = "tools", MinApprovers = 2 } })
        {
            var world = new World(1);
            var (granting, _) = (world.Create(Draft), world.Create(Draft));
            world.Node = world.StartNode(new MinimumPolicy([rule]));
            world.Finish(world.Grant(granting, 1));
            world.ApprovedBy(granting).ShouldBeEmpty();
        }
    });

    [Fact]
    public Task Failure_leaves_the_vote_valid_and_the_request_pending_until_the_vote_is_retried() => Task.Run(() =>
    {
        var world = new World(1);
        var (granting, waiting) = (world.Create(Draft), world.Create(Draft));
        var reported = new List<Exception>();
        (world.Node.AppendFailure, world.Node.OnFailure) = (new JournalUnavailableException("The database is down."), reported.Add);
        world.Finish(world.Grant(granting, 1)).ShouldBeOfType<Approval.Decided>();
        reported.ShouldHaveSingleItem().ShouldBeSameAs(world.Node.AppendFailure);
        world.ApprovedBy(granting).ShouldBeEmpty();

        world.Node.AppendFailure = null;
        world.Finish(world.Grant(granting, 1));
        world.ApprovedBy(granting).ShouldBe([waiting]);
    });

    private sealed class World
    {
        private readonly Turns turns;
        private int ids;

        public World(int seed)
        {
            turns = new Turns(new Random(seed));
            WritePolicy();
            Node = StartNode(MinimumPolicy.None);
        }

        public SimulatedDatabase Database { get; } = new();

        public SimulatedNode Node { get; set; }

        public SimulatedNode StartNode(MinimumPolicy minimum) => new(Database, turns, () => new Guid(++ids, 0, 0, new byte[8]), TimeSpan.Zero, minimum);

        public void WritePolicy()
        {
            var document = new PolicyDocument
            {
                Requesters = ["service:agent"],
                Approvers = ["user:ann", "user:bob", "user:dora"],
                RequireMinApprovers = 1,
                RequireMinRejections = 2,
                TimeoutMs = TimeoutSpec.Never,
                TimeoutAction = "reject",
                Allowance = new AllowanceSpec(["/tool"], 10, 60_000),
            };
            Database.Policies.Add(new NamedPolicy("tools", Database.Policies.Count + 1, document) { UpdatedAt = Database.Now, UpdatedBy = Principal.User("op") });
        }

        public Guid Create(CreateApprovalRequest draft) => Finish(Node.CreateAsync(Agent, draft, null)).Id;

        public Task<CommandResult> Grant(Guid id, int uses) => Node.SendAsync(id, new ApprovalCommand.CastVote(Ann, Verdict.Approve) { Allowance = new AllowanceGrant(uses, 60_000) });

        /// <summary>The requests that the allowance approved, oldest first. Fails unless exactly those requests have a use.</summary>
        public List<Guid> ApprovedBy(Guid granting)
        {
            List<Guid> approved = [.. Database.Store.All().OfType<Approval.Decided>().Where(approval => approval.Decision.Allowance == granting).Select(approval => approval.Id).Order()];
            ((Approval.Decided)Database.Store.Find(granting)!).Allowance!.Used.Select(use => use.Approval).Order().ShouldBe(approved);
            return approved;
        }

        public void Advance(int steps)
        {
            for (var i = 0; i < steps; i++)
                turns.Step();
        }

        public Approval Finish(Task<CommandResult> call)
        {
            while (!call.IsCompleted)
                turns.Step().ShouldBeTrue("the call is blocked");
            return call.Result.Approval.ShouldNotBeNull();
        }
    }
}
