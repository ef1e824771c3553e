using System.Data.Common;
using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Holds;
using Approvals.Domain.Holds;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;

namespace Approvals.Storage.Holds;

internal sealed class FreezeStore(SqlDatabase database) : IFreezeStore
{
    /// <summary>
    /// Waits for the commits that have called <c>lock_freeze_revision</c>, and makes later ones wait. If this process hangs, PostgreSQL
    /// ends its session.
    /// </summary>
    private const string Lock = """
        DO $$ BEGIN
          PERFORM set_config('idle_in_transaction_session_timeout', coalesce(nullif(current_setting('lock_timeout'), '0'), '10s'), true);
          PERFORM pg_advisory_xact_lock('freezes'::regclass::oid::bigint);
        END $$;
        """;

    private readonly AdminLogWriter log = new(database.Dialect);

    public async Task<FreezeSet> LoadAsync(CancellationToken cancellationToken) =>
        (await database.Background.ReadAsync(connection => FreezeSql.LoadAsync(connection, cancellationToken), cancellationToken)).Freezes;

    public Task<(Freeze Freeze, bool IsNew)> StartAsync(Freeze freeze, AdminCall call, CancellationToken cancellationToken) =>
        AddAsync(now => StartedAt(freeze, now), call, cancellationToken);

    /// <summary>Adds a freeze that a restore lost, with its original times.</summary>
    /// <returns>False if the freeze exists.</returns>
    public async Task<bool> CarryOverAsync(Freeze freeze, CancellationToken cancellationToken) =>
        (await AddAsync(_ => freeze, new AdminCall(ServerNames.Server), cancellationToken)).IsNew;

    public Task<bool> LiftAsync(Guid id, AdminCall call, CancellationToken cancellationToken) =>
        database.Requests.ProtectedTransactionAsync(
            call,
            async connection =>
            {
                var (revision, now) = await LockAsync(connection, cancellationToken);
                if (await FindAsync(connection, id, cancellationToken) is not { } freeze)
                    return false;
                var lifted = await connection.ExecuteAsync(
                    """
                    UPDATE freezes SET lifted_at = @now, revision = @revision
                    WHERE id = @id AND lifted_at IS NULL AND (ends_at IS NULL OR ends_at > @now)
                    """,
                    new { id, now, revision }, cancellationToken);
                var change = new AdminChange("freeze.lifted", SubjectOf(freeze), StateOf(freeze), After: null);
                if (lifted == 1)
                    await log.WriteAsync(connection, call, [change], cancellationToken);
                return true;
            },
            cancellationToken);

    /// <summary>Requests were approved until the lock was granted, so an earlier start would not be true.</summary>
    private static Freeze StartedAt(Freeze freeze, DateTimeOffset now)
    {
        var isPlanned = freeze.From > freeze.CreatedAt && freeze.From > now;
        return freeze with { CreatedAt = now, From = isPlanned ? freeze.From : now };
    }

    private Task<(Freeze Freeze, bool IsNew)> AddAsync(Func<DateTimeOffset, Freeze> create, AdminCall call, CancellationToken token) =>
        database.Requests.ProtectedTransactionAsync(
            call,
            async connection =>
            {
                var (revision, now) = await LockAsync(connection, token);
                var freeze = create(now);
                if (await FindAsync(connection, freeze.Id, token) is { } existing)
                    return (existing, false);
                await InsertAsync(connection, freeze, revision, token);
                var change = new AdminChange("freeze.started", SubjectOf(freeze), Before: null, StateOf(freeze));
                await log.WriteAsync(connection, call, [change], token);
                return (freeze, true);
            },
            token);

    /// <returns>The next revision, and the time after the wait.</returns>
    private async Task<(long Revision, DateTimeOffset Now)> LockAsync(DbConnection connection, CancellationToken token)
    {
        var rows = await connection.QueryAsync(
            $"{database.Dialect.Lock(Lock)} SELECT {FreezeSql.Revision}, date_trunc('milliseconds', clock_timestamp())",
            null, row => (row.GetInt64(0), row.Time(1)), token);
        var (revision, now) = rows[0];
        // With a plain count, a failover that loses a change would let the next change reuse a revision that nodes still remember.
        return (Math.Max(revision + 1, now.ToUnixTimeMilliseconds()), now);
    }

    /// <summary>The row lock makes a repeat, which changes nothing, wait for a synchronous standby too.</summary>
    private async Task<Freeze?> FindAsync(DbConnection connection, Guid id, CancellationToken token)
    {
        var sql = $"SELECT {FreezeSql.Columns} FROM freezes WHERE id = @id {database.Dialect.Lock("FOR SHARE")}";
        return (await connection.QueryAsync(sql, new { id }, FreezeSql.Read, token)).SingleOrDefault();
    }

    private static Task<int> InsertAsync(DbConnection connection, Freeze freeze, long revision, CancellationToken token) =>
        connection.ExecuteAsync(
            $"""
            INSERT INTO freezes ({FreezeSql.Columns}, revision)
            VALUES (@Id, @Reason, @policies, @excepted, @From, @Until, @createdBy, @CreatedAt, @revision)
            """,
            new
            {
                freeze.Id,
                freeze.Reason,
                policies = freeze.Policies?.ToArray(),
                excepted = freeze.Except.ToArray(),
                freeze.From,
                freeze.Until,
                createdBy = freeze.CreatedBy.Text,
                freeze.CreatedAt,
                revision,
            },
            token);

    private static string SubjectOf(Freeze freeze) => $"freeze:{freeze.Id}";

    private static JsonObject StateOf(Freeze freeze)
    {
        var state = new JsonObject { ["reason"] = freeze.Reason, ["from"] = TextOf(freeze.From) };
        if (freeze.Until is { } until)
            state["until"] = TextOf(until);
        if (freeze.Policies is not null)
            state["policies"] = LoggedValues.ListOf(freeze.Policies);
        if (freeze.Except.Count > 0)
            state["except"] = LoggedValues.ListOf(freeze.Except);
        return state;
    }

    private static string TextOf(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);
}
