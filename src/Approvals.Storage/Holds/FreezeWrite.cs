using System.Data.Common;
using Approvals.Domain.Holds;

namespace Approvals.Storage.Holds;

/// <summary>Changes freezes in a transaction that holds their lock.</summary>
internal sealed class FreezeWrite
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

    private readonly DbConnection connection;
    private readonly long revision;

    private FreezeWrite(DbConnection connection, long revision, DateTimeOffset now)
    {
        this.connection = connection;
        this.revision = revision;
        Now = now;
    }

    /// <summary>The database's time after the wait for the lock.</summary>
    public DateTimeOffset Now { get; }

    public static async Task<FreezeWrite> BeginAsync(DbConnection connection, SqlDialect dialect, CancellationToken token)
    {
        var rows = await connection.QueryAsync(
            $"{dialect.Lock(Lock)} SELECT {FreezeSql.Revision}, date_trunc('milliseconds', clock_timestamp())",
            null, row => (row.GetInt64(0), row.Time(1)), token);
        var (revision, now) = rows[0];
        // With a plain count, a failover that loses a change would let the next change reuse a revision that nodes still remember.
        return new FreezeWrite(connection, Math.Max(revision + 1, now.ToUnixTimeMilliseconds()), now);
    }

    public Task InsertAsync(Freeze freeze, CancellationToken token) => connection.ExecuteAsync(
        $"""
        INSERT INTO freezes ({FreezeSql.Columns}, revision)
        VALUES (@Id, @Reason, @policies, @excepted, @From, @Until, @createdBy, @CreatedAt, @ScheduleId, @environments, @services, @revision)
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
            freeze.ScheduleId,
            environments = freeze.Environments?.ToArray(),
            services = freeze.Services?.ToArray(),
            revision,
        },
        token);

    /// <summary>Makes every node read the freezes of environments again, because the policies in those environments change.</summary>
    public Task ReviseEnvironmentsAsync(CancellationToken token) => connection.ExecuteAsync(
        """
        UPDATE freezes SET revision = @revision
        WHERE environments IS NOT NULL AND lifted_at IS NULL AND (ends_at IS NULL OR ends_at > @Now)
        """,
        new { Now, revision }, token);

    /// <returns>False if the freeze has already ended.</returns>
    public async Task<bool> LiftAsync(Guid id, CancellationToken token) => await connection.ExecuteAsync(
        """
        UPDATE freezes SET lifted_at = @Now, revision = @revision
        WHERE id = @id AND lifted_at IS NULL AND (ends_at IS NULL OR ends_at > @Now)
        """,
        new { id, Now, revision }, token) == 1;
}
