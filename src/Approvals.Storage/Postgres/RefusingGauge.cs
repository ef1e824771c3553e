using System.Diagnostics.Metrics;

namespace Approvals.Storage.Postgres;

/// <summary>Reports whether one kind of database call is failing.</summary>
internal sealed class RefusingGauge : IDisposable
{
    private readonly Meter meter = new("Approvals.Storage");

    /// <param name="calls">The kind of calls, which becomes the label.</param>
    public RefusingGauge(string calls, Func<bool> isRefusing) => meter.CreateObservableGauge(
        "approvals.database.refusing",
        () => new Measurement<int>(isRefusing() ? 1 : 0, new KeyValuePair<string, object?>("calls", calls)),
        description: "Whether calls fail because the database is not responding: 1 while they do, otherwise 0.");

    public void Dispose() => meter.Dispose();
}
