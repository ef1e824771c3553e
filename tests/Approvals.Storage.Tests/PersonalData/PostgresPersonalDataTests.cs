using Approvals.Application.Journal;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Storage.Tests.PersonalData;

[Trait("Tier", "CI")]
public sealed class PostgresPersonalDataTests : PersonalDataContract
{
    protected override string Old => "now() - interval '100 days'";

    /// <summary>The trigger stands for a node that writes a last failure after the deliveries were read. With SQLite nobody can write at that moment.</summary>
    [Fact]
    public async Task Fallback_that_is_written_while_the_deliveries_to_a_person_are_removed_is_removed_too()
    {
        var pat = Principal.User("pat@private.example");
        var told = await DecidedAsync();
        await DeliverAsync(told.Id, pat.Text, null);
        await Database.QueryAsync($"""
            CREATE FUNCTION fall_back() RETURNS trigger LANGUAGE plpgsql AS $$
            DECLARE
              made approval_notifications%ROWTYPE;
            BEGIN
              made := OLD;
              made.id := gen_random_uuid();
              made.channel := 'slack';
              INSERT INTO approval_notifications SELECT (made).*;
              RETURN NULL;
            END $$;
            CREATE TRIGGER fall_back AFTER DELETE ON approval_notifications FOR EACH ROW
              WHEN (OLD.approval_id = {Database.Literal(told.Id)} AND OLD.channel = 'email') EXECUTE FUNCTION fall_back()
            """);

        await Store.RemoveFromListsAsync(pat, told.Id, default);

        await Database.QueryAsync("DROP FUNCTION fall_back CASCADE");
        (await Store.FindDeliveriesAsync(pat, told.Id, default)).ShouldBeEmpty();
    }

    /// <summary>
    /// The first has read the row when it waits for the advisory lock 2. The trigger runs before the update locks a row, so only what the first has
    /// locked by itself keeps the second from changing the row.
    /// </summary>
    protected override async Task OverlapAsync(Func<Task> first, Func<Task> second)
    {
        await Database.QueryAsync("""
            CREATE FUNCTION wait_once() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN
              IF pg_try_advisory_xact_lock(1) THEN
                PERFORM set_config('lock_timeout', '0', true);
                PERFORM pg_advisory_xact_lock(2);
              END IF;
              RETURN NULL;
            END $$;
            CREATE TRIGGER wait_once BEFORE UPDATE OF requester ON approval_requests FOR EACH STATEMENT EXECUTE FUNCTION wait_once()
            """);
        await using var holder = new NpgsqlConnection(((PostgresDatabaseOf)Database).ConnectionString + ";Pooling=false");
        await holder.OpenAsync();
        await using (var hold = new NpgsqlCommand("SELECT pg_advisory_lock(2)", holder))
            await hold.ExecuteNonQueryAsync();
        var one = first();
        await Eventually.Async(async () => await CountWaitingAsync() == 1);
        var other = second();
        await Eventually.Async(async () => other.IsCompleted || await CountWaitingAsync() == 2);
        await holder.CloseAsync();
        await one;
        await other;

        // Other tests use the same database. After a failure this does them no harm, because nobody holds the lock 2 any more.
        await Database.QueryAsync("DROP FUNCTION wait_once CASCADE");
    }

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    private async Task<int> CountWaitingAsync() =>
        (await Database.QueryAsync("SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'")).Count;
}
