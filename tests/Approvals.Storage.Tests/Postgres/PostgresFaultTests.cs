using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Approvals.Storage.Tests.Contract;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>Stopped and crashed servers, and locks of other sessions.</summary>
/// <param name="own">The server that the tests stop.</param>
public sealed class PostgresFaultTests(PostgresFixture own) : JournalContract, IClassFixture<PostgresFixture>
{
    private string ConnectionString => ((PostgresDatabaseOf)Database).ConnectionString;

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    [Fact]
    public async Task Stopped_server_is_unavailable_and_works_again_after_its_start()
    {
        await using var database = await own.NewDatabaseAsync();
        var services = await database.ServicesAsync();
        var journal = services.GetRequiredService<IJournal>();
        var create = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync());
        (await journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        await own.Server.StopAsync();
        await Should.ThrowAsync<JournalUnavailableException>(journal.AppendAsync(CommandSteps.Check(create.After), default));
        await Should.ThrowAsync<JournalUnavailableException>(journal.LoadAsync([create.Id], default));
        await Should.ThrowAsync<JournalUnavailableException>(services.GetRequiredService<IDueTimerSource>().DueAsync(DueTimers.Everywhere(TimeSpan.Zero), default));
        await own.Server.StartAsync();
        await Eventually.Async(async () => await OutcomeAsync(journal, CommandSteps.Check(create.After)) == true, because: "the journal did not recover");
        (await journal.LoadAsync([create.Id], default)).Approvals.Keys.ShouldContain(create.Id);
    }

    [Fact]
    public async Task Crash_during_commits_leaves_each_entry_complete_or_absent()
    {
        await using var database = await own.NewDatabaseAsync();
        var journal = (await database.ServicesAsync()).GetRequiredService<IJournal>();
        var now = await NowAsync();
        var entries = Enumerable.Range(0, 2000).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        var appended = entries.Select(entry => OutcomeAsync(journal, entry)).ToList();
        await appended[0];
        await own.Server.CrashAndRestartAsync();
        var outcomes = await Task.WhenAll(appended);
        await Eventually.Async(async () => await OutcomeAsync(journal, CommandSteps.Create(Guid.CreateVersion7(), now)) == true, because: "the journal did not recover");
        var kept = await journal.LoadAsync([.. entries.Select(entry => entry.Id)], default);
        // An acknowledged entry must be stored. An entry with an unknown outcome may be stored or not.
        entries.Where((entry, i) => outcomes[i] == true && !kept.Approvals.ContainsKey(entry.Id)).ShouldBeEmpty();
        foreach (var table in new[] { "approval_audit_log", "approval_search", "approval_wakeups" })
        {
            (await database.QueryAsync(
                $"SELECT r.id, c.approval_id FROM approval_requests r FULL JOIN {table} c ON c.approval_id = r.id WHERE r.id IS NULL OR c.approval_id IS NULL"))
                .ShouldBeEmpty(table);
        }
    }

    [Fact]
    public async Task Commit_that_the_server_cuts_off_has_an_unknown_outcome_and_the_next_one_succeeds()
    {
        var create = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync());
        (await Journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        await using var blocker = new Npgsql.NpgsqlConnection(ConnectionString + ";Pooling=false");
        await blocker.OpenAsync();
        await using var transaction = await blocker.BeginTransactionAsync();
        await using (var hold = new Npgsql.NpgsqlCommand("SELECT FROM approval_requests FOR UPDATE", blocker, transaction))
            await hold.ExecuteNonQueryAsync();
        var vote = CommandSteps.Next(create.After, await NowAsync(), Some.Approve(Some.Ann));
        // This runs in the server and starts before the commit, because the commit waits for at most half a second. On a busy machine a query of the
        // test could come too late.
        var cutting = Database.QueryAsync($"""
            DO $$ BEGIN
              FOR attempt IN 1..4000 LOOP
                PERFORM pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted AND {blocker.ProcessID} = ANY (pg_blocking_pids(pid));
                IF FOUND THEN RETURN; END IF;
                PERFORM pg_sleep(0.005);
              END LOOP;
              RAISE 'the commit never waited for the lock';
            END $$
            """);
        var cut = Journal.AppendAsync(vote, default);
        await cutting;
        await Should.ThrowAsync<JournalUnavailableException>(cut);
        await transaction.RollbackAsync();
        (await Database.CountAsync("approval_votes", create.Id)).ShouldBe(0);
        (await Journal.AppendAsync(vote, default)).Accepted.ShouldBeTrue();
        (await Database.CountAsync("approval_votes", create.Id)).ShouldBe(1);
    }

    [Fact]
    public async Task Row_locked_by_another_session_delays_only_its_approval()
    {
        var now = await NowAsync();
        var creates = Enumerable.Range(0, 300).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request(min: 2)))).ToList();
        await Task.WhenAll(creates.Select(create => Journal.AppendAsync(create, default)));
        await using var blocker = new Npgsql.NpgsqlConnection(ConnectionString + ";Pooling=false");
        await blocker.OpenAsync();
        await using var transaction = await blocker.BeginTransactionAsync();
        await using (var hold = new Npgsql.NpgsqlCommand("SELECT FROM approval_requests WHERE id = $1 FOR UPDATE", blocker, transaction))
        {
            hold.Parameters.Add(new() { Value = creates[150].Id });
            await hold.ExecuteNonQueryAsync();
        }

        var states = creates.ConvertAll(create => create.After);
        // Halving the batch until the locked entry is alone would take nine waits of half a second.
        foreach (var voter in (Domain.Principals.Caller[])[Some.Ann, Some.Bob])
            await Measurement.ShouldBeBelowAsync(TimeSpan.FromSeconds(3), () => CommentOnAllAsync(voter));

        async Task<TimeSpan> CommentOnAllAsync(Domain.Principals.Caller voter)
        {
            var votes = states.ConvertAll(state => CommandSteps.Next(state, now, Some.Comment(voter, "beside a lock")));
            var began = System.Diagnostics.Stopwatch.StartNew();
            var appended = votes.ConvertAll(vote => Journal.AppendAsync(vote, default));
            await Should.ThrowAsync<JournalOverloadedException>(appended[150]);
            appended.RemoveAt(150);
            (await Task.WhenAll(appended)).ShouldAllBe(result => result.Accepted);
            states = votes.ConvertAll(vote => vote.After);
            states[150] = creates[150].After;
            return began.Elapsed;
        }

        await Should.ThrowAsync<JournalOverloadedException>(Journal.LoadSettledAsync(creates[150].Id, default));
        await transaction.RollbackAsync();
        (await Journal.AppendAsync(CommandSteps.Next(states[150], now, Some.Comment(Some.Ann, "free again")), default)).Accepted.ShouldBeTrue();
    }

    [Fact]
    public async Task Locks_of_a_node_that_never_sent_the_rest_of_its_batch_are_released_within_seconds()
    {
        var now = await NowAsync();
        var create = CommandSteps.Create(Guid.CreateVersion7(), now);
        (await Journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        using var unfinished = await UnfinishedBatch.SendAsync(ConnectionString, $"SELECT FROM approval_requests WHERE id = '{create.Id}' FOR UPDATE");
        var comment = CommandSteps.Next(create.After, now, Some.Comment(Some.Ann, "behind a node that was cut off"));
        await Should.ThrowAsync<JournalOverloadedException>(Journal.AppendAsync(comment, default));
        // The session is neither idle nor does it run a statement, so none of the server's own time limits ends it.
        await Eventually.Async(async () => await TryAsync(comment), TimeSpan.FromSeconds(6), "the lock is still held");
    }

    [Fact]
    public async Task Key_of_a_create_that_a_node_never_sent_to_its_end_is_free_again_within_seconds()
    {
        var now = await NowAsync();
        var other = CommandSteps.Create(Guid.CreateVersion7(), now);
        (await Journal.AppendAsync(other, default)).Accepted.ShouldBeTrue();
        using var unfinished = await UnfinishedBatch.SendAsync(ConnectionString, $"UPDATE approval_requests SET idempotency_key = 'order-1' WHERE id = '{other.Id}'");
        var repeated = CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "order-1"));
        await Should.ThrowAsync<JournalOverloadedException>(Journal.AppendAsync(repeated, default));
        await Eventually.Async(async () => await TryAsync(repeated), TimeSpan.FromSeconds(6), "the key is still held");
    }

    [Fact]
    public async Task Text_that_PostgreSQL_cannot_store_fails_alone()
    {
        var now = await NowAsync();
        var poisoned = CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { Title = "nul \0" }));
        var good = Enumerable.Range(0, 20).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        var bad = Journal.AppendAsync(poisoned, default);
        foreach (var result in await Task.WhenAll(good.Select(entry => Journal.AppendAsync(entry, default))))
            result.Accepted.ShouldBeTrue();
        await Should.ThrowAsync<JournalUnavailableException>(bad);
    }

    [Fact]
    public async Task Invalid_entries_do_not_open_the_circuit_breaker()
    {
        // With services of its own, because the commits of an earlier test would keep the breaker closed.
        await using var services = await Database.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var now = await NowAsync();
        for (var i = 0; i < 10; i++)
            (await OutcomeAsync(journal, CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { Title = "nul \0" })))).ShouldBeNull();
        (await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default)).Accepted.ShouldBeTrue();
    }

    private async Task<bool> TryAsync(JournalEntry entry)
    {
        try
        {
            return (await Journal.AppendAsync(entry, default)).Accepted;
        }
        catch (JournalOverloadedException)
        {
            return false;
        }
    }

    /// <summary>Appends an entry. Returns whether it was accepted, or null if the outcome is unknown.</summary>
    private static async Task<bool?> OutcomeAsync(IJournal journal, JournalEntry entry)
    {
        try
        {
            return (await journal.AppendAsync(entry, default)).Accepted;
        }
        catch (JournalUnavailableException)
        {
            return null;
        }
        catch (JournalOverloadedException)
        {
            // On a busy machine the end of a long queue waits for more than five seconds, and is not sent.
            return false;
        }
    }
}
