using Approvals.Application.Gateway;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Tests.Allowances;

/// <summary>Each counted use belongs to a request that the allowance approved, whatever happens while that request is being created.</summary>
public sealed class UseCountingTests
{
    private static readonly Caller Agent = new(Principal.Service("agent"), [], Roles.Requester);
    private static readonly Caller Ann = new(Principal.User("ann"), [], Roles.Approver);
    private static readonly CreateApprovalRequest Draft = new() { Title = "Run", Context = new RawJson("""{"tool":"write"}""") };

    private readonly SimulatedDatabase database = new();
    private readonly Turns turns = new(new Random(1));
    private readonly SimulatedNode node;
    private int ids;

    public UseCountingTests()
    {
        WritePolicy();
        node = new SimulatedNode(database, turns, () => new Guid(++ids, 0, 0, new byte[8]), TimeSpan.Zero);
    }

    [Fact]
    public Task Change_to_another_policy_at_any_step_costs_no_use() => Task.Run(() =>
    {
        for (var step = 0; step < 12; step++)
        {
            var granting = GrantOneUse();
            var create = node.CreateAsync(Agent, Draft, null);
            for (var i = 0; i < step; i++)
                turns.Step();
            database.OtherPolicyChanges++;
            var created = Finish(create).ShouldBeOfType<Approval.Decided>();
            created.Decision.Allowance.ShouldBe(granting);
            UsesOf(granting).ShouldBe([created.Id]);
        }
    });

    [Fact]
    public Task Request_is_created_if_the_caller_disconnects_after_the_use_is_counted() => Task.Run(() =>
    {
        var granting = GrantOneUse();
        using var connection = new CancellationTokenSource();
        database.Committed = _ => connection.Cancel();
        var created = Finish(node.CreateAsync(Agent, Draft, null, connection.Token));
        UsesOf(granting).ShouldBe([created.Id]);
    });

    [Fact]
    public Task Request_is_not_approved_if_its_own_policy_changes_after_the_use_is_counted() => Task.Run(() =>
    {
        GrantOneUse();
        database.Committed = _ => WritePolicy();
        Finish(node.CreateAsync(Agent, Draft, null)).ShouldBeOfType<Approval.Pending>().Request.Policy!.Version.ShouldBe(2);
    });

    private void WritePolicy()
    {
        var document = new PolicyDocument
        {
            Requesters = ["service:agent"],
            Approvers = ["user:ann"],
            RequireMinApprovers = 1,
            TimeoutMs = TimeoutSpec.Never,
            TimeoutAction = "reject",
            Allowance = new AllowanceSpec(["/tool"], 1, 60_000),
        };
        database.Policies.Add(new NamedPolicy("tools", database.Policies.Count + 1, document) { UpdatedAt = database.Now, UpdatedBy = Principal.User("op") });
    }

    private Guid GrantOneUse()
    {
        var id = Finish(node.CreateAsync(Agent, Draft, null)).Id;
        return Finish(node.SendAsync(id, new ApprovalCommand.CastVote(Ann, Verdict.Approve) { Allowance = new AllowanceGrant(1, 60_000) })).Id;
    }

    private List<Guid> UsesOf(Guid granting) => [.. ((Approval.Decided)database.Store.Find(granting)!).Allowance!.Used.Select(use => use.Approval)];

    /// <summary>Requires a thread-pool thread, because the test runner's synchronization context would resume the call elsewhere.</summary>
    private Approval Finish(Task<CommandResult> call)
    {
        while (!call.IsCompleted)
            turns.Step().ShouldBeTrue("the call is blocked");
        return call.Result.Approval.ShouldNotBeNull();
    }
}
