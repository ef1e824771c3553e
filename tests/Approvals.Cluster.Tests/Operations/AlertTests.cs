using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Operations;

/// <summary>
/// Faults of real nodes raise the delivered alerts, which end after the faults. It runs alone, because an alert begins anew when Prometheus reads no metrics
/// for a moment, and here it reads them more often than in operation.
/// </summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class AlertTests(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly Person Ci = Person.Of("ci@example.com", "requester");

    private Receiver receiver = null!;
    private TestCluster cluster = null!;
    private Prometheus prometheus = null!;

    public async Task InitializeAsync()
    {
        receiver = await Receiver.StartAsync();
        cluster = await TestCluster.StartAsync(3, namespaces: false,
            ("Channels__Webhook__Url", receiver.Address.ToString()), ("Channels__Webhook__AllowPrivateNetworks", "true"),
            ("Channels__Breaker__Failures", "3"), ("Channels__Breaker__Pause", "1s"), ("Channels__Breaker__LongestPause", "1s"),
            ("Channels__Retry__Schedule", string.Join(',', Enumerable.Repeat("1s", 200))));
        prometheus = await Prometheus.StartAsync(cluster.Nodes.Select(node => node.Host.Port), output);
    }

    public async Task DisposeAsync()
    {
        await prometheus.DisposeAsync();
        await cluster.DisposeAsync();
        await receiver.DisposeAsync();
    }

    [Fact]
    public async Task Each_fault_raises_its_alert_which_ends_with_the_fault()
    {
        foreach (var node in cluster.Nodes)
            await prometheus.ReadsAsync(node.Host.Port);
        (await prometheus.FiringAsync()).ShouldBeEmpty();
        await DatabaseIsAwayAsync();
        // These do not disturb each other, and an alert takes up to 45 s to be raised or to end.
        await Task.WhenAll(ChannelIsStuckAsync(), TimerIsLateAsync(), NodeFlapsAsync());
    }

    private async Task ChannelIsStuckAsync()
    {
        receiver.BeforeAnswer = _ => throw new InvalidOperationException("The receiver refuses everything.");
        await NotifyAsync();
        await prometheus.RaisesAsync("ApprovalsChannelStuck");
        receiver.BeforeAnswer = _ => Task.CompletedTask;
        // Each node learns from its own messages that the receiver works again.
        await NotifyAsync();
        await prometheus.EndsAsync("ApprovalsChannelStuck");
    }

    private async Task NodeFlapsAsync()
    {
        var node = cluster.Nodes[2].Host;
        for (var start = 0; start < 3; start++)
        {
            await node.KillAsync();
            await node.StartAsync();
            await prometheus.ReadsAsync(node.Port);
        }

        await prometheus.RaisesAsync("ApprovalsNodeFlaps");
        await prometheus.EndsAsync("ApprovalsNodeFlaps");
    }

    /// <summary>A transaction that hangs in the database holds the approval, so that its deadline cannot be recorded.</summary>
    private async Task TimerIsLateAsync()
    {
        var asked = await Ci.PostAsync(cluster.Nodes[0].Host.Client, "/api/approvals", new { title = "Late", approvers = new[] { "user:ann" }, timeoutMs = 3_000, notifyChannels = new[] { "in-app" } });
        await using var connection = new NpgsqlConnection(cluster.Database);
        await connection.OpenAsync();
        await using (var hanging = await connection.BeginTransactionAsync())
        {
            await using var hold = new NpgsqlCommand("SELECT 1 FROM approval_requests WHERE id = @id FOR UPDATE", connection, hanging);
            hold.Parameters.AddWithValue("id", Guid.Parse(asked.Text("id")));
            await hold.ExecuteNonQueryAsync();
            await prometheus.RaisesAsync("ApprovalsTimersLate");
        }

        await prometheus.EndsAsync("ApprovalsTimersLate");
    }

    private async Task DatabaseIsAwayAsync()
    {
        await cluster.Server.StopAsync();
        // Somebody tries to work during the outage, and nobody after it.
        for (var attempt = 0; attempt < 3; attempt++)
            (await Ci.PostAsync(cluster.Nodes[0].Host.Client, "/api/approvals", new { title = "Refused" })).Status.ShouldBe(503);
        await prometheus.RaisesAsync("ApprovalsDatabaseAway");
        await cluster.Server.StartAsync();
        await prometheus.EndsAsync("ApprovalsDatabaseAway");
    }

    /// <summary>Lets the nodes that do not flap send a message each. A node sends those of the approvals that were created on it.</summary>
    private async Task NotifyAsync()
    {
        var request = new { title = "Tell", approvers = new[] { "user:ann" }, notifyChannels = new[] { "webhook" } };
        foreach (var node in cluster.Nodes.Take(2))
            await Eventually.Async(async () => (await Ci.PostAsync(node.Host.Client, "/api/approvals", request)).Status == 201, because: "the request is refused");
    }
}
