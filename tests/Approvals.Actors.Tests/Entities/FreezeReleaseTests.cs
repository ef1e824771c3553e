using Approvals.Actors.Tests.Cluster;
using Approvals.Application.Holds;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Actors.Tests.Entities;

/// <summary>The freezes are written by separate storage services, so the nodes receive no signal.</summary>
[Trait("Needs", "PostgreSQL")]
[Trait("Tier", "CI")]
public sealed class FreezeReleaseTests : IAsyncLifetime
{
    private ClusterDatabase database = null!;
    private ServiceProvider storage = null!;

    private IFreezeStore Store => storage.GetRequiredService<IFreezeStore>();

    public async Task InitializeAsync()
    {
        database = await ClusterDatabase.NewAsync();
        storage = new ServiceCollection().AddStorage(ClusterDatabase.Options(database.ConnectionString, TestTimeLimits.High))
            .BuildServiceProvider();
    }

    public async Task DisposeAsync() => await storage.DisposeAsync();

    [Fact]
    public async Task Active_entity_holds_and_releases_its_request_without_a_signal()
    {
        await using var node = await StartAsync("a");
        var id = (await node.CreateAsync(1))[0];
        var freeze = await Store.FreezeAllAsync();
        await MakeReadyAsync(node, id);

        await Store.LiftAsync(freeze);

        (await ReleasedAsync(id)).ShouldBeOfType<Approval.Decided>().Decision.Outcome.ShouldBe(Outcome.Approved);
    }

    [Fact]
    public async Task Requests_of_a_stopped_node_are_released_once_by_two_nodes_that_start_after_the_lift()
    {
        var freeze = await Store.FreezeAllAsync();
        await using (var stopped = await StartAsync("a"))
            await Task.WhenAll((await stopped.CreateAsync(30)).Select(id => MakeReadyAsync(stopped, id)));
        await Store.LiftAsync(freeze);

        await using var one = await StartAsync("b");
        await using var other = await StartAsync("c");

        await WaitForReleaseAsync();
        (await database.ReadAsync<long>("SELECT count(*) FROM approval_requests WHERE status = 'approved'")).ShouldBe(30);
        (await database.ReadAsync<long>("SELECT count(*) FROM approval_audit_log WHERE type = 'decided'")).ShouldBe(30);
    }

    [Fact]
    public async Task Ready_request_is_released_at_its_start_time()
    {
        await using var node = await StartAsync("a");
        var id = Guid.CreateVersion7();
        var start = (await storage.GetRequiredService<IJournal>().LoadAsync([id], default)).DatabaseTime.AddSeconds(3);
        var freeze = await Store.FreezeAllAsync();
        await node.AskAsync(id, Some.Create(Some.Request(min: 2) with { NotBefore = start }));
        await MakeReadyAsync(node, id);

        await Store.LiftAsync(freeze);

        var decision = (await ReleasedAsync(id)).ShouldBeOfType<Approval.Decided>().Decision;
        decision.Outcome.ShouldBe(Outcome.Approved);
        decision.At.ShouldBeGreaterThanOrEqualTo(start);
    }

    [Fact]
    public async Task Incomplete_restore_cancels_a_ready_request()
    {
        await Store.FreezeAllAsync();
        await using var node = await StartAsync("a");
        var id = (await node.CreateAsync(1))[0];
        await MakeReadyAsync(node, id);

        await database.ExecuteAsync("INSERT INTO incomplete_restores SELECT 'h', now(), max(position), true, true FROM approval_audit_log");

        (await ReleasedAsync(id)).ShouldBeOfType<Approval.Decided>().Decision.Outcome.ShouldBe(Outcome.Cancelled);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Allowance_releases_its_request_only_if_it_was_not_revoked(bool isRevoked)
    {
        await using var node = await StartAsync("a");
        var create = (ApprovalCommand.Create)Some.Create(Some.Request(min: 1) with
        {
            Policy = new PolicyReference("files", 1),
            Context = new RawJson("""{"path":"/a"}"""),
            Allowance = new AllowanceOffer(["/path"], 10, 3_600_000),
        });
        var granting = Guid.CreateVersion7();
        var id = Guid.CreateVersion7();
        var vote = (ApprovalCommand.CastVote)Some.Approve(Some.Ann) with { Allowance = new AllowanceGrant(2, 3_600_000) };
        await node.AskAsync(granting, create);
        await node.AskAsync(granting, vote);
        var freeze = await Store.FreezeAllAsync();
        await node.AskAsync(id, create with { Allowance = new AllowanceReference(granting, [Some.Ann.Self]) });
        (await storage.GetRequiredService<IReadyRequests>().AllowedByAsync(granting, default)).ShouldBe([id]);
        if (isRevoked)
            await node.AskAsync(granting, new ApprovalCommand.EndAllowance(Some.Ann));

        await Store.LiftAsync(freeze);

        (await ReleasedAsync(id) is Approval.Pending).ShouldBe(isRevoked);
    }

    private static async Task MakeReadyAsync(EntityNode node, Guid id)
    {
        await node.AskAsync(id, Some.Approve(Some.Ann));
        (await node.AskAsync(id, Some.Approve(Some.Bob))).Approval!.Ready.ShouldNotBeNull();
    }

    private Task<EntityNode> StartAsync(string id) => EntityNode.StartAsync(database, id, TestTimeLimits.High);

    private Task WaitForReleaseAsync() =>
        Eventually.Async(async () => await database.ReadAsync<long>("SELECT count(*) FROM ready_requests") == 0);

    private async Task<Approval> ReleasedAsync(Guid id)
    {
        await WaitForReleaseAsync();
        return (await storage.GetRequiredService<IJournal>().LoadAsync([id], default)).Approvals[id];
    }
}
