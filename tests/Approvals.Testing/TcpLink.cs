using System.Net;
using System.Net.Sockets;
using Npgsql;

namespace Approvals.Testing;

/// <summary>
/// A TCP proxy between a program and a server on loopback. It can cut, refuse, stop or slow the connections, in one direction or both, and it can
/// lose the answer to one particular message. Give <see cref="Port"/> to the program in place of the port of the server.
/// </summary>
public sealed class TcpLink : IAsyncDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource ending = new();
    private readonly Lock gate = new();
    private readonly HashSet<TcpConnection> connections = [];
    private readonly Dictionary<LinkDirection, TaskCompletionSource> stopped = [];
    private readonly Dictionary<LinkDirection, TimeSpan> delays = [];
    private readonly int target;
    private readonly Task accepting;
    private LostAnswer? lost;

    public TcpLink(int target)
    {
        this.target = target;
        listener.Start();
        Port = ((IPEndPoint)listener.LocalEndpoint).Port;
        accepting = AcceptAsync();
    }

    public int Port { get; }

    /// <summary>A link to the database server that this connection string names.</summary>
    public static TcpLink ToDatabase(string connectionString) => new(new NpgsqlConnectionStringBuilder(connectionString).Port);

    /// <summary>The connection string for the same database over this link.</summary>
    public string Over(string connectionString) => new NpgsqlConnectionStringBuilder(connectionString) { Host = "127.0.0.1", Port = Port }.ConnectionString;

    /// <summary>New connections are reset at once while this is true.</summary>
    public bool Refuses { get; set; }

    /// <summary>Connections that are open now.</summary>
    public int Count
    {
        get
        {
            lock (gate)
                return connections.Count;
        }
    }

    /// <summary>Resets every connection, as a machine does after a restart. Data that is under way is lost.</summary>
    public void Cut()
    {
        lock (gate)
        {
            foreach (var connection in connections)
                connection.Reset();
        }
    }

    /// <summary>Closes every connection without an error, as the system does for a server that was killed.</summary>
    public void Close()
    {
        lock (gate)
        {
            foreach (var connection in connections)
                connection.Close();
        }
    }

    /// <summary>Holds back all data in this direction without an error, as when a cable is unplugged.</summary>
    public void Stop(LinkDirection way)
    {
        lock (gate)
            stopped.TryAdd(way, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
    }

    /// <summary>Sends the data that was held back since <see cref="Stop"/>, in order.</summary>
    public void Resume(LinkDirection way)
    {
        lock (gate)
        {
            if (stopped.Remove(way, out var stop))
                stop.SetResult();
        }
    }

    /// <summary>Delays every piece of data in this direction by this time.</summary>
    public void Slow(LinkDirection way, TimeSpan by)
    {
        lock (gate)
            delays[way] = by;
    }

    /// <summary>
    /// Resets the connection of the next message that contains this text, at the given moment. Any answer of the server is lost. This happens only
    /// once.
    /// </summary>
    /// <returns>A task that completes when the connection was reset.</returns>
    public Task LoseAnswerTo(string text, ConnectionLoss when = ConnectionLoss.BeforeTheAnswer)
    {
        var loss = new LostAnswer(text, when);
        lock (gate)
            lost = loss;
        return loss.Happened;
    }

    public async ValueTask DisposeAsync()
    {
        await ending.CancelAsync();
        listener.Stop();
        Cut();
        await accepting;
        ending.Dispose();
    }

    internal Task PassableAsync(LinkDirection way)
    {
        lock (gate)
        {
            var passable = stopped.TryGetValue(way, out var stop) ? stop.Task.WaitAsync(ending.Token) : Task.CompletedTask;
            return delays.TryGetValue(way, out var delay) && delay > TimeSpan.Zero
                ? Task.WhenAll(passable, Task.Delay(delay, ending.Token))
                : passable;
        }
    }

    /// <summary>Returns the requested loss if these bytes contain its text, else null. Each loss is returned only once.</summary>
    internal LostAnswer? Claim(ReadOnlySpan<byte> sent)
    {
        lock (gate)
        {
            if (lost is not { } loss || sent.IndexOf(loss.Text) < 0)
                return null;
            lost = null;
            return loss;
        }
    }

    private async Task AcceptAsync()
    {
        var serving = new List<Task>();
        try
        {
            while (true)
                serving.Add(ServeAsync(await listener.AcceptSocketAsync(ending.Token)));
        }
        catch (Exception) when (ending.IsCancellationRequested)
        {
            await Task.WhenAll(serving);
        }
    }

    private async Task ServeAsync(Socket client)
    {
        using var connection = new TcpConnection(this, client);
        if (Refuses)
        {
            connection.Reset();
            return;
        }

        lock (gate)
            connections.Add(connection);
        try
        {
            await connection.RunAsync(target);
        }
        finally
        {
            lock (gate)
                connections.Remove(connection);
        }
    }
}
