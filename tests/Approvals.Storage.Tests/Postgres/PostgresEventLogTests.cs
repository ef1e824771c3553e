using Approvals.Application.Changes;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>
/// The event log while other transactions run: late, long and rolled back ones. Also rows with transaction ids of another database cluster.
/// </summary>
[Trait("Tier", "CI")]
public sealed class PostgresEventLogTests : EventLogContract
{
    private const string Row = "INSERT INTO approval_audit_log (approval_id, version, at, type, record, prev_hash, hash) VALUES (gen_random_uuid(), 1, now(), 'requested', '{}', '', '')";

    private readonly GapTracker gaps = new(0);

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    [Fact]
    public async Task Event_of_a_late_commit_is_read_and_does_not_delay_other_events()
    {
        await using var late = await TransactionAsync(Row);
        var early = await CreatedAsync();
        (await NewEventsAsync()).ShouldHaveSingleItem().Id.ShouldBe(early.Id);
        gaps.Position.ShouldBe(0, "position 1 is still to come");
        await late.CommitAsync();
        (await NewEventsAsync()).ShouldHaveSingleItem().Position.ShouldBe(1);
        gaps.Position.ShouldBe(2);
    }

    [Fact]
    public async Task Position_does_not_pass_the_row_of_a_younger_transaction_that_is_not_committed()
    {
        // The older transaction has the lower transaction id and the higher position, and it commits first.
        await using var older = await TransactionAsync("SELECT pg_current_xact_id()");
        await using var younger = await TransactionAsync(Row);
        await older.ExecuteAsync(Row);
        await older.CommitAsync();
        (await NewEventsAsync()).ShouldHaveSingleItem().Position.ShouldBe(2);
        await NewEventsAsync();
        await NewEventsAsync();
        gaps.Position.ShouldBe(0);
        await younger.CommitAsync();
        (await NewEventsAsync()).ShouldHaveSingleItem().Position.ShouldBe(1);
    }

    [Fact]
    public async Task Long_transaction_of_another_session_hides_no_events()
    {
        await using var other = await TransactionAsync("CREATE TABLE somebody_elses (id integer)");
        for (var i = 0; i < 3; i++)
        {
            var created = await CreatedAsync();
            (await NewEventsAsync()).ShouldHaveSingleItem().Id.ShouldBe(created.Id);
            gaps.Position.ShouldBe(gaps.Seen);
        }
    }

    [Fact]
    public async Task Gap_of_a_rolled_back_transaction_is_skipped()
    {
        await using (await TransactionAsync(Row))
        {
            // Ends without a commit.
        }

        await CreatedAsync();
        (await NewEventsAsync()).Count.ShouldBe(1);
        gaps.Position.ShouldBe(0);
        await Eventually.Async(async () =>
        {
            (await NewEventsAsync()).ShouldBeEmpty();
            return gaps.Position == 2;
        });
    }

    [Theory]
    [InlineData("pg_snapshot_xmax(pg_current_snapshot())::text::bigint + 1000000000")]
    [InlineData("pg_snapshot_xmax(pg_current_snapshot())::text::bigint + 1")]
    [InlineData("3")]
    public async Task Events_of_a_restored_dump_are_read_although_their_transaction_ids_are_of_another_cluster(string number)
    {
        await PostgresServer.ExecuteAsync(
            ((PostgresDatabaseOf)Database).ConnectionString,
            $"""
            INSERT INTO approval_audit_log (approval_id, version, at, transaction_id, type, record, prev_hash, hash)
            SELECT gen_random_uuid(), 1, now(), ({number})::text::xid8, 'requested', '', '', '' FROM generate_series(1, 50)
            """);
        (await NewEventsAsync()).Count.ShouldBe(50);
        gaps.Position.ShouldBe(50);
        await CreatedAsync();
        (await NewEventsAsync()).Count.ShouldBe(1);
        gaps.Position.ShouldBe(51);
    }

    private async Task<IReadOnlyList<EventNotification>> NewEventsAsync() => gaps.Take(await EventLog.ReadAsync(gaps.Seen, gaps.Missing, 100, default));

    private async Task<Transaction> TransactionAsync(string sql)
    {
        var connection = new NpgsqlConnection(((PostgresDatabaseOf)Database).ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        var transaction = new Transaction(connection, await connection.BeginTransactionAsync());
        await transaction.ExecuteAsync(sql);
        return transaction;
    }

    private sealed class Transaction(NpgsqlConnection connection, NpgsqlTransaction transaction) : IAsyncDisposable
    {
        public async Task ExecuteAsync(string sql)
        {
#pragma warning disable CA2100 // The tests write the SQL themselves, so it has no text from outside.
            await using var command = new NpgsqlCommand(sql, connection, transaction);
#pragma warning restore CA2100
            await command.ExecuteNonQueryAsync();
        }

        public Task CommitAsync() => transaction.CommitAsync();

        public async ValueTask DisposeAsync()
        {
            await transaction.DisposeAsync();
            await connection.DisposeAsync();
        }
    }
}
