using System.Globalization;
using Approvals.Application.Statistics;

namespace Approvals.Storage.Statistics;

/// <summary>The outcomes and durations of one group of requests or votes.</summary>
internal sealed class Figures(string? name)
{
    private readonly List<(double Ms, long Count)> durations = [];
    private long timed;
    private double sum;

    public string? Name => name;

    public long Approved { get; private set; }

    public long Rejected { get; private set; }

    public long Cancelled { get; private set; }

    public long Pending { get; private set; }

    public long Total => Approved + Rejected + Cancelled + Pending;

    /// <param name="ms">The duration of each of them; null for pending requests.</param>
    public void Add(string status, double? ms, long count)
    {
        switch (status)
        {
            case "approved":
                Approved += count;
                break;
            case "rejected":
                Rejected += count;
                break;
            case "cancelled":
                Cancelled += count;
                break;
            default:
                Pending += count;
                break;
        }

        if (ms is null)
            return;
        durations.Add((ms.Value, count));
        timed += count;
        sum += ms.Value * count;
    }

    /// <summary>On PostgreSQL, every digit equals that of <c>get_approval_statistics</c>. On SQLite, figures have 15 digits.</summary>
    public DurationStatistics Durations(SqlDialect dialect)
    {
        if (timed == 0)
            return new DurationStatistics(null, null, null);
        durations.Sort((left, right) => left.Ms.CompareTo(right.Ms));
        var (average, p50, p95) = (sum / timed, Percentile(0.5), Percentile(0.95));
        return dialect.Either<DurationStatistics>(new(average, p50, p95), new(Rounded(average), Rounded(p50), Rounded(p95)));
    }

    private static double Rounded(double number) =>
        double.Parse(number.ToString("G15", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    /// <summary>Interpolates between two neighbors, as <c>percentile_cont</c> does.</summary>
    private double Percentile(double fraction)
    {
        var position = fraction * (timed - 1);
        var low = At(Math.Floor(position));
        var high = At(Math.Ceiling(position));
        return low + (position - Math.Floor(position)) * (high - low);
    }

    private double At(double position)
    {
        long passed = 0;
        foreach (var (ms, count) in durations)
        {
            passed += count;
            if (passed > position)
                return ms;
        }

        throw new ArgumentOutOfRangeException(nameof(position));
    }
}
