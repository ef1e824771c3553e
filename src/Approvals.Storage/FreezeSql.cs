using System.Data.Common;
using Approvals.Domain.Holds;
using Approvals.Domain.Principals;

namespace Approvals.Storage;

/// <summary>Reads the table <c>freezes f</c>.</summary>
internal static class FreezeSql
{
    public const string Columns = ColumnsBeforeEnvironments + ", environments, services";

    /// <summary>The columns in a database of version 0.7.0.</summary>
    public const string ColumnsBeforeEnvironments = ColumnsBeforeSchedules + ", schedule_id";

    /// <summary>The columns in a database of version 0.5.0 or 0.6.0.</summary>
    public const string ColumnsBeforeSchedules = "id, reason, policies, excepted, starts_at, ends_at, created_by, created_at";

    /// <summary>The value of <see cref="FreezeSet.Changes"/>.</summary>
    public const string Revision = "coalesce((SELECT max(revision) FROM freezes), 0)";

    /// <summary>The condition that a freeze is current or planned at the time <c>now.at</c>.</summary>
    public const string IsOpen = "f.lifted_at IS NULL AND (f.ends_at IS NULL OR f.ends_at > now.at)";

    /// <returns>The current and planned freezes, and the database's time.</returns>
    public static async Task<(FreezeSet Freezes, DateTimeOffset Now)> LoadAsync(DbConnection connection, CancellationToken token)
    {
        var rows = await connection.QueryAsync(
            $"""
            SELECT {Columns}, {Revision}, date_trunc('milliseconds', now.at)
            FROM (SELECT clock_timestamp() AS at) now LEFT JOIN freezes f ON {IsOpen} ORDER BY f.starts_at, f.id
            """,
            null, row => (Freeze: row.IsDBNull(0) ? null : Read(row), Revision: row.GetInt64(11), Now: row.Time(12)), token);
        var freezes = new FreezeSet(rows[0].Revision, [.. rows.Select(row => row.Freeze).OfType<Freeze>()]);
        if (freezes.All.All(freeze => freeze.Environments is null))
            return (freezes, rows[0].Now);

        var moved = await connection.QueryAsync(
            "SELECT policy_name, environment FROM environment_changes WHERE environment IS NOT NULL",
            null, row => KeyValuePair.Create(row.GetString(0), row.GetString(1)), token);
        return (freezes with { MovedPolicies = moved.ToDictionary(StringComparer.Ordinal) }, rows[0].Now);
    }

    public static Freeze Read(DbDataReader row) => new()
    {
        Id = row.GetGuid(0),
        Reason = row.GetString(1),
        Policies = row.IsDBNull(2) ? null : row.Texts(2),
        Except = row.Texts(3),
        From = row.Time(4),
        Until = row.TimeOrNull(5),
        CreatedBy = Principal.Parse(row.GetString(6)),
        CreatedAt = row.Time(7),
        ScheduleId = row.IsDBNull(8) ? null : row.GetGuid(8),
        Environments = row.IsDBNull(9) ? null : row.Texts(9),
        Services = row.IsDBNull(10) ? null : row.Texts(10),
    };
}
