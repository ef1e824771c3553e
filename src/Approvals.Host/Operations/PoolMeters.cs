using System.Diagnostics.Metrics;
using Approvals.Storage;

namespace Approvals.Host.Operations;

/// <summary>Exports what Npgsql's meter reports about the server's connection pools.</summary>
/// <remarks>
/// That meter is not exported directly for three reasons. It labels an unnamed pool with its connection string. With several database
/// hosts, it reports one pool per host under the same name. Its other instruments take time in every query.
/// </remarks>
internal sealed class PoolMeters : IDisposable
{
    private const string Connections = "db.client.connection.count";
    private const string Limit = "db.client.connection.max";
    private const string Waiting = "db.client.connection.npgsql.pending_requests";
    private const string Timeouts = "db.client.connection.npgsql.timeouts";

    private readonly Meter meter = new("Approvals.Host");
    private readonly MeterListener listener = new();
    private readonly Lock scrapeGate = new();
    private readonly Dictionary<string, Pool> pools =
        PoolNames.Measured.ToDictionary(name => name, _ => new Pool(), StringComparer.Ordinal);

    public PoolMeters()
    {
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument is { Meter.Name: "Npgsql", Name: Connections or Limit or Waiting or Timeouts })
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<int>(Record);
        listener.Start();
        meter.CreateObservableGauge(
            "approvals.database.pool.used", () => Measure(pool => pool.Used),
            description: "Number of PostgreSQL connections in use on this node.");
        meter.CreateObservableGauge(
            "approvals.database.pool.limit", () => Measure(pool => pool.Limit),
            description: "Maximum number of PostgreSQL connections in a pool.");
        meter.CreateObservableGauge(
            "approvals.database.pool.waiting", () => Measure(pool => pool.Waiting),
            description: "Number of calls on this node that wait for a free PostgreSQL connection.");
        meter.CreateObservableCounter(
            "approvals.database.pool.timeouts", () => Measure(pool => pool.Timeouts),
            description: "Number of calls that timed out while waiting for a free PostgreSQL connection.");
    }

    public void Dispose()
    {
        meter.Dispose();
        listener.Dispose();
    }

    private static string? FindTag(ReadOnlySpan<KeyValuePair<string, object?>> tags, string key)
    {
        foreach (var tag in tags)
        {
            if (tag.Key == key)
                return tag.Value as string;
        }

        return null;
    }

    private IEnumerable<Measurement<int>> Measure(Func<Pool, int> read)
    {
        lock (scrapeGate)
        {
            foreach (var pool in pools.Values)
                pool.Used = 0;
            listener.RecordObservableInstruments();
            return [.. pools.Select(pool => new Measurement<int>(read(pool.Value), new KeyValuePair<string, object?>("pool", pool.Key)))];
        }
    }

    private void Record(Instrument instrument, int value, ReadOnlySpan<KeyValuePair<string, object?>> tags, object? state)
    {
        var name = FindTag(tags, "db.client.connection.pool.name");
        if (name is null || !pools.TryGetValue(name, out var pool))
            return;
        switch (instrument.Name)
        {
            case Connections when FindTag(tags, "db.client.connection.state") == "used":
                pool.Used += value;
                break;
            case Limit:
                pool.Limit = value;
                break;
            case Waiting:
                pool.AddWaiting(value);
                break;
            case Timeouts:
                pool.AddTimeouts(value);
                break;
        }
    }

    /// <summary>Npgsql reports waits and timeouts from any thread, and the other values only during a scrape.</summary>
    private sealed class Pool
    {
        private int waiting;
        private int timeouts;

        public int Used { get; set; }

        public int Limit { get; set; }

        public int Waiting => Volatile.Read(ref waiting);

        public int Timeouts => Volatile.Read(ref timeouts);

        public void AddWaiting(int change) => Interlocked.Add(ref waiting, change);

        public void AddTimeouts(int count) => Interlocked.Add(ref timeouts, count);
    }
}
