using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Latency;

/// <summary>People vote on a node while somebody attacks it.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class FloodTests(FloodTests.AttackedNode node, ITestOutputHelper output) : IClassFixture<FloodTests.AttackedNode>
{
    private const int Rounds = 7;

    public static TheoryData<string> Floods => [.. Flood.Kinds.Keys];

    [Theory]
    [MemberData(nameof(Floods))]
    public async Task Every_vote_is_accepted_during_a_flood(string kind)
    {
        await node.Votes.PrepareAsync(2 * Rounds);
        await VoteAsync($"votes before a flood ({kind})");
        await using var flood = Flood.Kinds[kind](node.Port);
        await flood.StartAsync();
        await VoteAsync($"votes during a flood ({kind})");
        flood.ShouldHaveHappened();
    }

    [Theory]
    [InlineData("GET / HTTP/1.1\r\nHost: localhost\r\n", "X-More: a\r\n", 15)]
    [InlineData("POST /api/approvals HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n", " ", 5)]
    public async Task Client_that_sends_a_request_too_slowly_loses_its_connection(string start, string more, int seconds)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        var watch = Stopwatch.StartNew();
        await socket.ConnectAsync(IPAddress.Loopback, node.Port, patience.Token);
        await socket.SendAsync(Encoding.ASCII.GetBytes(start), patience.Token);
        var closed = ReadToEndAsync(socket, patience.Token);
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        while (!closed.IsCompleted && await tick.WaitForNextTickAsync(patience.Token))
        {
            if (!closed.IsCompleted)
                await socket.SendAsync(Encoding.ASCII.GetBytes(more), patience.Token);
        }

        (await closed).ShouldStartWith("HTTP/1.1 4");
        watch.Elapsed.TotalSeconds.ShouldBeGreaterThanOrEqualTo(seconds - 1, "the connection was closed early");
        new Latencies([watch.Elapsed]).Print($"closing of a slow connection with a {seconds} s limit", output.WriteLine);
    }

    /// <summary>Prints one sample for each round: the p99 of its votes.</summary>
    private async Task VoteAsync(string name)
    {
        var rounds = new List<TimeSpan>();
        for (var round = 0; round < Rounds; round++)
            rounds.Add(await node.Votes.VoteAsync());
        new Latencies(rounds).Print(name, output.WriteLine);
    }

    private static async Task<string> ReadToEndAsync(Socket socket, CancellationToken cancellationToken)
    {
        var (text, buffer) = (new StringBuilder(), new byte[4096]);
        try
        {
            while (await socket.ReceiveAsync(buffer, cancellationToken) is > 0 and var read)
                text.Append(Encoding.ASCII.GetString(buffer, 0, read));
        }
        catch (SocketException)
        {
            // The server reset the connection after its answer.
        }

        return text.ToString();
    }

    /// <summary>One node for all attacks, with the limits that it has by default.</summary>
    public sealed class AttackedNode : IAsyncLifetime
    {
        private readonly NodesOnDatabase site = NodesOnDatabase.Sqlite();

        internal int Port { get; private set; }

        internal SteadyVotes Votes { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            // The voters of a whole department are one person here. What an address without a credential may do is limited as usual.
            var node = await site.StartNodeAsync(("RateLimits__PermitsPerMinute", "1000000"), ("RateLimits__AnonymousPermitsPerMinute", "600"));
            Port = node.Port;
            Votes = new SteadyVotes(node.Client);
            // The first requests are slow, until their code is compiled.
            await Votes.PrepareAsync(3);
            for (var round = 0; round < 3; round++)
                await Votes.VoteAsync();
        }

        public async Task DisposeAsync() => await site.DisposeAsync();
    }
}
