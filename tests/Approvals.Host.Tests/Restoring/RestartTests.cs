using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Stranding;
using Approvals.Application.Timers;
using Approvals.Host.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Restoring;

/// <summary>Nobody can object while the server is down, and a new process knows nothing about earlier failures.</summary>
public sealed class RestartTests
{
    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    [Trait("Tier", "Exhaustive")]
    public async Task Restart_of_the_only_node_in_the_last_minute_prevents_approval_by_timeout(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        var before = await AskAsync();
        await server.RestartAsync();
        var after = await AskAsync();

        (await FindObstacleAsync(before)).ShouldNotBeNull().ShouldContain("the server was unavailable");
        (await FindObstacleAsync(after)).ShouldBeNull();

        async Task<Guid> AskAsync()
        {
            var body = new { title = "Deploy", timeoutMs = 59_000, timeoutAction = "approve" };
            var token = Testing.Tokens.Create("rita", ["requester"], []);
            var created = await server.Site.CallAsync(token, HttpMethod.Post, "/api/approvals", body);
            return created.Json.GetProperty("id").GetGuid();
        }

        async Task<string?> FindObstacleAsync(Guid id)
        {
            var services = server.Site.Host.Services;
            var request = await services.GetRequiredService<IApprovalReader>().FindAsync(id, default);
            return await services.GetRequiredService<ISilenceCheck>().FindObstacleAsync(request!, default);
        }
    }

    /// <summary>Each pair is the start and the last heartbeat of a node, in seconds before now. The last node is this one.</summary>
    [Theory]
    [InlineData(true, 900, 0, 10, 0)]
    [InlineData(true, 900, 30, 40, 5, 10, 0)]
    [InlineData(true, 900, 500, 600, 0, 10, 0)]
    [InlineData(false, 900, 20, 10, 0)]
    [InlineData(false, 900, 50, 40, 0, 10, 0)]
    [InlineData(false, 30, 0, 10, 0)]
    public async Task New_node_relies_on_nodes_whose_heartbeats_overlap(bool isUninterrupted, params int[] seconds)
    {
        var time = new ManualTime();
        var clock = new DatabaseClock(time);
        clock.Observe(time.GetUtcNow(), time.GetTimestamp());
        var nodes = new Nodes([.. seconds.Chunk(2).Select((node, index) => new NodeRow
        {
            Id = $"{index}",
            Member = new NodeAddress("akka.tcp://approvals@127.0.0.1:4053", index),
            Address = null,
            State = NodeState.Up,
            Version = "",
            StartedAt = clock.Now.AddSeconds(-node[0]),
            HeartbeatAge = TimeSpan.FromSeconds(node[1]),
            ClockOffsetMs = 0,
            Load = new NodeLoad([], 0, 0),
        })]);
        var outage = new DatabaseOutage();
        using var pauses = new PauseDetector(outage, time);
        var availability = new ServerAvailability(outage, pauses, clock, nodes, nodes, time);

        (await availability.WasUninterruptedAsync(clock.Now.AddMinutes(-1), default)).ShouldBe(isUninterrupted);
    }

    [Theory]
    [InlineData(3, false)]
    [InlineData(20, true)]
    public void Long_pause_counts_as_a_failure(int seconds, bool hasFailed)
    {
        var time = new ManualTime();
        var outage = new DatabaseOutage();
        using var pauses = new PauseDetector(outage, time);

        time.Advance(TimeSpan.FromSeconds(seconds));
        pauses.Check();

        outage.HasFailedWithin(TimeSpan.FromDays(1)).ShouldBe(hasFailed);
    }

    private sealed class Nodes(IReadOnlyList<NodeRow> rows) : INodeTable, ILocalNode
    {
        public string Id => rows[^1].Id;

        public TimeSpan NodeTimeout => TimeSpan.FromSeconds(10);

        public Task<IReadOnlyList<NodeRow>> ReadAsync(CancellationToken cancellationToken) => Task.FromResult(rows);

        public Task<bool> AskToDrainAsync(string id, TimeSpan nodeTimeout, CancellationToken cancellationToken) => Task.FromResult(false);
    }
}
