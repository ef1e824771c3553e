using System.Data;
using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Statistics;

namespace Approvals.Storage.Statistics;

/// <summary>A row of <c>report.sql</c>: the figures of one group of requests or votes.</summary>
/// <param name="Kind">The way of grouping, such as <c>workflow</c>.</param>
/// <param name="Name">The group, such as a workflow ID.</param>
internal sealed record FigureRow(string Kind, string? Name, long Total)
{
    public long Approved { get; private init; }

    public long Rejected { get; private init; }

    public long Cancelled { get; private init; }

    public long Pending { get; private init; }

    public DurationStatistics Durations { get; private init; } = new(null, null, null);

    public static FigureRow Read(DbDataReader row)
    {
        var counted = new FigureRow(row.GetString("kind"), row.TextOrNull("name"), Count("total"));
        if (row.TextOrNull("durations") is not { } durations)
            return counted;
        return counted with
        {
            Approved = Count("approved"),
            Rejected = Count("rejected"),
            Cancelled = Count("cancelled"),
            Pending = Count("pending"),
            Durations = JsonSerializer.Deserialize<DurationStatistics>(durations, JsonSerializerOptions.Web)!,
        };

        long Count(string column) => row.IsDBNull(column) ? 0 : row.GetInt64(column);
    }
}
