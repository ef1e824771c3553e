using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Application.Holds;
using Approvals.Domain.Holds;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Microsoft.Extensions.Logging;

namespace Approvals.Storage.Holds;

/// <summary>Every write takes the lock of the freezes first, so a removal and a write of occurrences never interleave.</summary>
internal sealed class FreezeScheduleStore(SqlDatabase database, ILogger<FreezeScheduleStore>? logger = null) : IFreezeScheduleStore
{
    public const string Columns = ColumnsBeforeEnvironments + ", environments, services";

    /// <summary>The columns in a database of version 0.7.0.</summary>
    public const string ColumnsBeforeEnvironments = "id, reason, policies, excepted, time_zone, weekly, created_by, created_at";

    public const string ListSource = $"{Unremoved} ORDER BY created_at, id";

    private const string Unremoved = "freeze_schedules WHERE removed_at IS NULL";
    private const string ListSql = $"SELECT {Columns} FROM {ListSource}";

    private readonly AdminLogWriter log = new(database.Dialect);

    public static FreezeSchedule Read(DbDataReader row) => new()
    {
        Id = row.GetGuid(0),
        Reason = row.GetString(1),
        Policies = row.IsDBNull(2) ? null : row.Texts(2),
        Except = row.Texts(3),
        TimeZone = row.GetString(4),
        Weekly = [.. row.Texts(5).Select(WeeklySpan.Parse)],
        CreatedBy = Principal.Parse(row.GetString(6)),
        CreatedAt = row.Time(7),
        Environments = row.IsDBNull(8) ? null : row.Texts(8),
        Services = row.IsDBNull(9) ? null : row.Texts(9),
    };

    public Task<IReadOnlyList<FreezeSchedule>> ListAsync(CancellationToken cancellationToken) =>
        database.Requests.QueryAsync(ListSql, null, Read, cancellationToken);

    public Task<(FreezeSchedule Schedule, bool IsNew)> AddAsync(
        FreezeSchedule schedule, AdminCall call, CancellationToken cancellationToken) => database.Requests.ProtectedTransactionAsync(
            call,
            async connection =>
            {
                var write = await FreezeWrite.BeginAsync(connection, database.Dialect, cancellationToken);
                if (await FindAsync(connection, schedule.Id, cancellationToken) is { } existing)
                    return (existing, false);
                // A duplicate would keep holding the requests after one of its occurrences is lifted.
                if ((await ListWithLocksAsync(connection, cancellationToken)).FirstOrDefault(schedule.IsSameAs) is { } identical)
                    return (identical, false);

                await InsertAsync(connection, schedule, cancellationToken);
                var started = await InsertMissingAsync(connection, write, [schedule], cancellationToken);
                await log.WriteAsync(connection, call, [FreezeChanges.Scheduled(schedule), .. started], cancellationToken);
                return (schedule, true);
            },
            cancellationToken);

    public Task<bool> RemoveAsync(Guid id, AdminCall call, CancellationToken cancellationToken) =>
        database.Requests.ProtectedTransactionAsync(
            call,
            async connection =>
            {
                var write = await FreezeWrite.BeginAsync(connection, database.Dialect, cancellationToken);
                if (await FindAsync(connection, id, cancellationToken) is not { } schedule)
                    return false;
                var removed = await connection.ExecuteAsync(
                    "UPDATE freeze_schedules SET removed_at = @Now WHERE id = @id AND removed_at IS NULL",
                    new { id, write.Now }, cancellationToken);
                if (removed == 0)
                    return true;

                // The approval covers only the schedule, because its occurrences change while the proposal waits.
                var removal = FreezeChanges.Removed(schedule);
                var lifted = await LiftOccurrencesAsync(connection, write, id, cancellationToken);
                await log.WriteAsync(connection, call, [removal, .. lifted], proposed: [removal], cancellationToken);
                return true;
            },
            cancellationToken);

    public async Task WriteOccurrencesAsync(CancellationToken cancellationToken)
    {
        // The lock delays every commit, so it is taken only if there is something to write.
        if (!await database.Background.ReadAsync(connection => IsAnyMissingAsync(connection, cancellationToken), cancellationToken))
            return;

        await database.Background.TransactionAsync(
            async connection =>
            {
                var write = await FreezeWrite.BeginAsync(connection, database.Dialect, cancellationToken);
                // The row locks keep a concurrent erasure from missing a name that is copied into a new occurrence.
                var schedules = await ListWithLocksAsync(connection, cancellationToken);
                var started = await InsertMissingAsync(connection, write, schedules, cancellationToken);
                await log.WriteAsync(connection, new AdminCall(ServerNames.Server), started, cancellationToken);
            },
            cancellationToken);
    }

    private static Task<int> InsertAsync(DbConnection connection, FreezeSchedule schedule, CancellationToken token) =>
        connection.ExecuteAsync(
            $"""
            INSERT INTO freeze_schedules ({Columns})
            VALUES (@Id, @Reason, @policies, @excepted, @TimeZone, @weekly, @createdBy, @CreatedAt, @environments, @services)
            """,
            new
            {
                schedule.Id,
                schedule.Reason,
                policies = schedule.Policies?.ToArray(),
                excepted = schedule.Except.ToArray(),
                schedule.TimeZone,
                weekly = schedule.Weekly.Select(span => span.ToString()).ToArray(),
                createdBy = schedule.CreatedBy.Text,
                schedule.CreatedAt,
                environments = schedule.Environments?.ToArray(),
                services = schedule.Services?.ToArray(),
            },
            token);

    private static async Task<List<AdminChange>> LiftOccurrencesAsync(
        DbConnection connection, FreezeWrite write, Guid schedule, CancellationToken token)
    {
        var (open, _) = await FreezeSql.LoadAsync(connection, token);
        var changes = new List<AdminChange>();
        foreach (var freeze in open.All.Where(freeze => freeze.ScheduleId == schedule))
        {
            if (await write.LiftAsync(freeze.Id, token))
                changes.Add(FreezeChanges.Lifted(freeze));
        }

        return changes;
    }

    /// <summary>The row lock makes a retry, which changes nothing, wait for a synchronous standby too.</summary>
    private async Task<FreezeSchedule?> FindAsync(DbConnection connection, Guid id, CancellationToken token)
    {
        var sql = $"SELECT {Columns} FROM freeze_schedules WHERE id = @id {database.Dialect.Lock("FOR SHARE")}";
        return (await connection.QueryAsync(sql, new { id }, Read, token)).SingleOrDefault();
    }

    private async Task<IReadOnlyList<FreezeSchedule>> ListWithLocksAsync(DbConnection connection, CancellationToken token) =>
        await connection.QueryAsync(
            $"SELECT {Columns} FROM {Unremoved} ORDER BY id {database.Dialect.Lock("FOR SHARE")}", null, Read, token);

    private async Task<bool> IsAnyMissingAsync(DbConnection connection, CancellationToken token)
    {
        var schedules = await connection.QueryAsync(ListSql, null, Read, token);
        if (schedules.Count == 0)
            return false;

        foreach (var schedule in schedules.Where(schedule => LocalTime.Zone(schedule.TimeZone) is null))
        {
            logger?.LogError(
                "The freeze schedule {Id} cannot plan freezes, because this version lacks the time zone {TimeZone}. Upgrade the server",
                schedule.Id, schedule.TimeZone);
        }

        var (_, now) = await FreezeSql.LoadAsync(connection, token);
        return (await FindMissingAsync(connection, schedules, now, token)).Count > 0;
    }

    private async Task<List<AdminChange>> InsertMissingAsync(
        DbConnection connection, FreezeWrite write, IReadOnlyList<FreezeSchedule> schedules, CancellationToken token)
    {
        var missing = await FindMissingAsync(connection, schedules, write.Now, token);
        foreach (var freeze in missing)
            await write.InsertAsync(freeze, token);
        return missing.ConvertAll(FreezeChanges.Started);
    }

    /// <summary>A lifted occurrence keeps its row, so it is not missing.</summary>
    private async Task<List<Freeze>> FindMissingAsync(
        DbConnection connection, IReadOnlyList<FreezeSchedule> schedules, DateTimeOffset now, CancellationToken token)
    {
        var due = schedules.SelectMany(schedule => schedule.OccurrencesAt(now)).ToList();
        var stored = await connection.QueryAsync(
            $"SELECT id FROM freezes WHERE id {database.Dialect.In("@ids")}",
            new { ids = due.Select(freeze => freeze.Id).ToArray() }, row => row.GetGuid(0), token);
        return [.. due.ExceptBy(stored, freeze => freeze.Id)];
    }
}
