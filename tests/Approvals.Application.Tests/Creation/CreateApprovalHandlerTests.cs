using Approvals.Application.Commands;
using Approvals.Application.Creation;
using Approvals.Application.Gateway;
using Approvals.Application.Idempotency;
using Approvals.Application.Reading;
using Approvals.Application.Tests.Allowances;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Application.Tests.Creation;

/// <summary>The node starts with version 1 of the policy, so each later version makes the handler admit a request again.</summary>
public sealed class CreateApprovalHandlerTests : IRecentCreates, ICollectedDecisions, IDisposable
{
    private const int PerMinute = 10;

    private static readonly CreateApprovalCommand Command = new(new Caller(Principal.Service("ci"), [], Roles.Requester), new CreateApprovalRequest { Title = "Deploy" });
    private static readonly IdempotencyKey Key = new("job", "scope", "body");

    private readonly SimulatedDatabase database = new();
    private readonly Turns turns = new(new Random(1));
    private readonly MemoryCache cache = new(new MemoryCacheOptions());
    private readonly List<Guid> minted = [];
    private readonly List<Guid> reserved = [];
    private readonly SimulatedNode node;

    public CreateApprovalHandlerTests()
    {
        WritePolicy();
        node = new SimulatedNode(database, turns, Mint, TimeSpan.Zero, limit: new CreateLimit(new CreateCounts(this, cache), PerMinute), collected: this);
    }

    [Fact]
    public Task Id_is_minted_once_if_the_database_rejects_outdated_policies() => Task.Run(() =>
    {
        WritePolicy();
        var created = Finish(node.CreateAsync(Command));
        created.Request.Policy!.Version.ShouldBe(2);
        minted.ShouldBe([created.Id]);
    });

    [Fact]
    public Task Request_that_only_outdated_policies_refuse_is_created() => Task.Run(() =>
    {
        WritePolicy("user:bob");
        var created = Finish(node.CreateAsync(Command with { Draft = Command.Draft with { Approvers = ["user:bob"] }, Key = Key, UntilCollected = true }));
        minted.ShouldBe([created.Id]);
        reserved.ShouldBe([created.Id]);
    });

    [Fact]
    public Task Request_that_is_admitted_again_counts_once() => Task.Run(() =>
    {
        WritePolicy();
        var quota = new CreateQuota();
        Finish(node.CreateAsync(Command with { Quota = quota }));
        quota.Remaining.ShouldBe(PerMinute - 1);
    });

    [Fact]
    public Task Key_is_computed_from_the_policy_version_that_admits_the_request() => Task.Run(() =>
    {
        WritePolicy();
        var created = Finish(node.CreateAsync(Command with { KeyForPolicy = policy => new IdempotencyKey($"v{policy!.Version}", $"v{policy.Version}", "") }));
        created.Keys.ShouldHaveSingleItem().Scope.ShouldBe("v2");
    });

    [Fact]
    public Task No_entity_gets_five_rejections_while_policies_keep_changing() => Task.Run(() =>
    {
        List<Guid> sent = [];
        node.OnCommand = id =>
        {
            sent.Add(id);
            if (sent.Count <= 20)
                database.OtherPolicyChanges++;
        };
        Finish(node.CreateAsync(Command));
        sent.Count.ShouldBe(21);
        sent.CountBy(id => id).ShouldAllBe(commands => commands.Value < 5);
    });

    [Fact]
    public Task Concurrent_retry_is_counted_and_then_refused() => Task.Run(() =>
    {
        var first = node.CreateAsync(Command with { Key = Key });
        var quota = new CreateQuota();
        node.CreateAsync(Command with { Key = Key, Quota = quota }).Exception.ShouldNotBeNull().InnerException.ShouldBeOfType<RequestInFlightException>();
        quota.Remaining.ShouldBe(PerMinute - 1);
        var id = Finish(first).Id;
        Finish(node.CreateAsync(Command with { Key = Key })).Id.ShouldBe(id);
    });

    [Fact]
    public void Stale_create_has_the_code_and_text_that_released_nodes_recognize() =>
        Refusal.StaleCreate.ShouldBe(new Refusal(RefusalCode.PolicyViolation, "The policies changed while the request was being processed. Try again."));

    public void Dispose() => cache.Dispose();

    Task<RecentCreates> IRecentCreates.CountAsync(Principal requester, TimeSpan span, bool onlyAsked, CancellationToken cancellationToken) => Task.FromResult(new RecentCreates(0, null));

    Task<Guid> ICollectedDecisions.FindOpenAsync(string key, Guid id, CancellationToken cancellationToken)
    {
        reserved.Add(id);
        return Task.FromResult(reserved[0]);
    }

    Task<bool> ICollectedDecisions.CollectAsync(Guid id, string collector, CancellationToken cancellationToken) => throw new NotSupportedException();

    private Guid Mint()
    {
        minted.Add(new Guid(minted.Count + 1, 0, 0, new byte[8]));
        return minted[^1];
    }

    private void WritePolicy(string approver = "user:ann")
    {
        var document = new PolicyDocument { Requesters = ["service:ci"], Approvers = [approver], RequireMinApprovers = 1, TimeoutMs = TimeoutSpec.Never, TimeoutAction = "reject" };
        database.Policies.Add(new NamedPolicy("deploy", database.Policies.Count + 1, document) { UpdatedAt = database.Now, UpdatedBy = Principal.User("op") });
    }

    /// <summary>Requires a thread-pool thread, because the test runner's synchronization context would resume the call elsewhere.</summary>
    private Approval Finish(Task<CommandResult> call)
    {
        while (!call.IsCompleted)
            turns.Step().ShouldBeTrue("the call is blocked");
        return call.Result.Approval.ShouldNotBeNull();
    }
}
