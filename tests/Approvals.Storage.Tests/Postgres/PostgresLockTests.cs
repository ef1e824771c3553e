using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>Locks that other sessions hold for longer than the standard time limits.</summary>
[Trait("Tier", "Release")]
public sealed class PostgresLockTests : JournalContract
{
    private string ConnectionString => ((PostgresDatabaseOf)Database).ConnectionString;

    protected override async Task<Database> NewDatabaseAsync()
    {
        var database = await PostgresDatabaseOf.NewAsync();
        database.TimeLimits = TimeLimits.Standard;
        return database;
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
        foreach (var voter in (Domain.Principals.Caller[])[Some.Ann, Some.Bob])
        {
            var votes = states.ConvertAll(state => CommandSteps.Next(state, now, Some.Comment(voter, "beside a lock")));
            var appended = votes.ConvertAll(vote => Journal.AppendAsync(vote, default));
            await Should.ThrowAsync<JournalOverloadedException>(appended[150]);
            appended.RemoveAt(150);
            (await Task.WhenAll(appended)).ShouldAllBe(result => result.Accepted);
            states = votes.ConvertAll(vote => vote.After);
            states[150] = creates[150].After;
        }

        await Should.ThrowAsync<JournalOverloadedException>(Journal.LoadSettledAsync(creates[150].Id, default));
        await transaction.RollbackAsync();
        (await Journal.AppendAsync(CommandSteps.Next(states[150], now, Some.Comment(Some.Ann, "free again")), default)).Accepted.ShouldBeTrue();
    }

    [Fact]
    public async Task Locks_of_a_node_that_never_sent_the_rest_of_its_batch_are_released()
    {
        var now = await NowAsync();
        var create = CommandSteps.Create(Guid.CreateVersion7(), now);
        (await Journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        using var unfinished = await UnfinishedBatch.SendAsync(ConnectionString, $"SELECT FROM approval_requests WHERE id = '{create.Id}' FOR UPDATE");
        var comment = CommandSteps.Next(create.After, now, Some.Comment(Some.Ann, "behind a node that was cut off"));
        await Should.ThrowAsync<JournalOverloadedException>(Journal.AppendAsync(comment, default));
        // The session is neither idle nor does it run a statement, so none of the server's own time limits ends it.
        await Eventually.Async(async () => await TryAsync(comment), because: "the lock is still held");
    }

    [Fact]
    public async Task Key_of_a_create_that_a_node_never_sent_to_its_end_is_free_again()
    {
        var now = await NowAsync();
        var other = CommandSteps.Create(Guid.CreateVersion7(), now);
        (await Journal.AppendAsync(other, default)).Accepted.ShouldBeTrue();
        using var unfinished = await UnfinishedBatch.SendAsync(ConnectionString, $"UPDATE approval_requests SET idempotency_key = 'order-1' WHERE id = '{other.Id}'");
        var repeated = CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "order-1"));
        await Should.ThrowAsync<JournalOverloadedException>(Journal.AppendAsync(repeated, default));
        await Eventually.Async(async () => await TryAsync(repeated), because: "the key is still held");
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
}
