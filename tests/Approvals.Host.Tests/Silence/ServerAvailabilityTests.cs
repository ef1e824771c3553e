using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Application.Silence;
using Approvals.Application.Timers;
using Approvals.Host.Tests.Support;
using Approvals.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Silence;

/// <summary>Plays one node with a manual clock against the stored instant of a real database.</summary>
[Trait("Tier", "CI")]
public sealed class ServerAvailabilityTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("approvals-availability-").FullName;
    private readonly ManualTime time = new();
    private readonly DatabaseOutage outage = new();
    private readonly Nodes nodes = new();
    private ServiceProvider storage = null!;
    private ISilenceStore store = null!;
    private DatabaseClock clock = null!;
    private ServerAvailability availability = null!;
    private DateTimeOffset start;

    public Task InitializeAsync()
    {
        var options = new DatabaseOptions { Provider = "sqlite", ConnectionString = PreparedDatabase.OnSqlite(folder) };
        storage = new ServiceCollection().AddLogging().AddSingleton(TimeProvider.System).AddStorage(options).BuildServiceProvider();
        store = storage.GetRequiredService<ISilenceStore>();
        clock = new DatabaseClock(time);
        start = new DateTimeOffset(2020, 1, 1, 12, 0, 0, TimeSpan.Zero);
        clock.Observe(start, time.GetTimestamp());
        availability = new ServerAvailability(store, outage, clock, nodes, nodes, time);
        return Task.CompletedTask;
    }

    public async Task DisposeAsync()
    {
        await storage.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>The times are in seconds after this node's start, which is checked eight seconds later.</summary>
    [Theory]
    [InlineData(NodeState.Up, -900, 8, -3600)]
    [InlineData(NodeState.Gone, -40, 2, -3600)]
    [InlineData(NodeState.Gone, -900, -1, 0)]
    [InlineData(NodeState.Up, -900, -1, 0)]
    [InlineData(NodeState.Joining, -2, 8, 0)]
    [InlineData(NodeState.Up, 1, 8, 0)]
    public async Task Start_is_a_gap_unless_another_node_was_up_throughout(NodeState state, int started, int lastHeartbeat, int expected)
    {
        await store.RecordGapAsync(start.AddHours(-1), default);
        time.Advance(TimeSpan.FromSeconds(8));
        nodes.Add(state, start.AddSeconds(started), TimeSpan.FromSeconds(8 - lastHeartbeat));

        (await availability.ReadSinceAsync(default)).ShouldBe(start.AddSeconds(expected));
        await availability.StoreAsync(default);
        (await store.ReadAvailableSinceAsync(default)).ShouldBe(start.AddSeconds(expected));
    }

    [Fact]
    public async Task Start_is_not_stored_while_another_node_may_still_cover_it()
    {
        await store.RecordGapAsync(start.AddHours(-1), default);
        nodes.Add(NodeState.Up, start.AddHours(-1), TimeSpan.FromMilliseconds(500));

        await availability.StoreAsync(default);

        (await store.ReadAvailableSinceAsync(default)).ShouldBe(start.AddHours(-1));
        (await availability.ReadSinceAsync(default)).ShouldBe(start);
    }

    [Fact]
    public async Task First_upgraded_node_takes_the_start_of_an_older_node()
    {
        time.Advance(TimeSpan.FromSeconds(2));
        nodes.Add(NodeState.Up, start.AddHours(-5), TimeSpan.Zero);
        await availability.StoreAsync(default);
        (await store.ReadAvailableSinceAsync(default)).ShouldBe(start.AddHours(-5));
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(20, 20)]
    public async Task Long_pause_is_a_gap(int seconds, int expected)
    {
        await availability.StoreAsync(default);
        time.Advance(TimeSpan.FromSeconds(seconds));

        (await availability.ReadSinceAsync(default)).ShouldBe(start.AddSeconds(expected));
        await availability.StoreAsync(default);
        (await store.ReadAvailableSinceAsync(default)).ShouldBe(start.AddSeconds(expected));
    }

    [Fact]
    public async Task Outage_is_a_gap_until_it_ends()
    {
        await availability.StoreAsync(default);
        outage.Begin(NullLogger.Instance, "refused");
        time.Advance(TimeSpan.FromSeconds(5));
        (await availability.ReadSinceAsync(default)).ShouldBe(start.AddSeconds(5));

        outage.End(NullLogger.Instance);
        await availability.StoreAsync(default);
        (await store.ReadAvailableSinceAsync(default)).ShouldBe(start.AddSeconds(5));
    }

    private sealed class Nodes : INodeTable, ILocalNode
    {
        private readonly List<NodeRow> rows = [];

        public string Id => "this";

        public TimeSpan NodeTimeout => TimeSpan.FromSeconds(5);

        public void Add(NodeState state, DateTimeOffset startedAt, TimeSpan heartbeatAge) => rows.Add(new NodeRow
        {
            Id = "other",
            Member = new NodeAddress("akka.tcp://approvals@127.0.0.1:4053", 1),
            Address = null,
            State = state,
            Version = "",
            StartedAt = startedAt,
            HeartbeatAge = heartbeatAge,
            ClockOffsetMs = 0,
            Load = new NodeLoad([], 0, 0),
        });

        public Task<IReadOnlyList<NodeRow>> ReadAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<NodeRow>>(rows);

        public Task<bool> AskToDrainAsync(string id, TimeSpan nodeTimeout, CancellationToken cancellationToken) => Task.FromResult(false);
    }
}
