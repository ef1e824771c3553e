using Approvals.Application.Journal;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>Commits that the server cuts off or refuses.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresFaultTests : JournalContract
{
    private string ConnectionString => ((PostgresDatabaseOf)Database).ConnectionString;

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    [Fact]
    public async Task Commit_that_the_server_cuts_off_has_an_unknown_outcome_and_the_next_one_succeeds()
    {
        // The clock stands still, because the circuit breaker opens after a single failure that took long.
        await using var services = await Database.OpenAsync(new FakeTimeProvider());
        var journal = services.GetRequiredService<IJournal>();
        var create = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync());
        (await journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        await using var blocker = new Npgsql.NpgsqlConnection(ConnectionString + ";Pooling=false");
        await blocker.OpenAsync();
        await using var transaction = await blocker.BeginTransactionAsync();
        await using (var hold = new Npgsql.NpgsqlCommand("SELECT FROM approval_requests FOR UPDATE", blocker, transaction))
            await hold.ExecuteNonQueryAsync();
        var vote = CommandSteps.Next(create.After, await NowAsync(), Some.Approve(Some.Ann));
        var cut = journal.AppendAsync(vote, default);
        // The writer repeats its batch once in a new session, which is ended too.
        await Eventually.Async(async () =>
        {
            await Database.QueryAsync($"SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted AND {blocker.ProcessID} = ANY (pg_blocking_pids(pid))");
            return cut.IsCompleted;
        });
        await Should.ThrowAsync<JournalUnavailableException>(cut);
        await transaction.RollbackAsync();
        (await Database.CountAsync("approval_votes", create.Id)).ShouldBe(0);
        (await journal.AppendAsync(vote, default)).Accepted.ShouldBeTrue();
        (await Database.CountAsync("approval_votes", create.Id)).ShouldBe(1);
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
        await using var services = await Database.OpenAsync(new FakeTimeProvider());
        var journal = services.GetRequiredService<IJournal>();
        var now = await NowAsync();
        for (var i = 0; i < 10; i++)
            await Should.ThrowAsync<JournalUnavailableException>(journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { Title = "nul \0" })), default));
        (await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default)).Accepted.ShouldBeTrue();
    }
}
