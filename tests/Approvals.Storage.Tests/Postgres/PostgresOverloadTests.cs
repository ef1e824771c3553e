using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Storage.Postgres;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>
/// A call without a free connection means overload. A database that does not answer means an outage, and only this opens the breaker.
/// </summary>
[Trait("Tier", "CI")]
public sealed class PostgresOverloadTests
{
    [Fact]
    [Trait("Tier", "Release")]
    public async Task Read_without_a_free_connection_is_overload_and_leaves_the_breaker_closed()
    {
        var connectionString = await SharedPostgres.CreateDatabaseAsync();
        using var breaker = new DatabaseBreaker("reads", TimeProvider.System);
        await using var pool = PostgresDatabase.OpenLists(connectionString, breaker, maxConnections: 1);
        var (taken, free) = (new TaskCompletionSource(), new TaskCompletionSource());
        var holding = pool.ReadAsync(
            async _ =>
            {
                taken.SetResult();
                await free.Task;
                return 0;
            },
            default);
        await taken.Task;
        var reads = Enumerable.Range(0, 8).Select(_ => pool.ReadAsync(OneAsync, default)).ToList();
        foreach (var read in reads)
            (await Should.ThrowAsync<JournalOverloadedException>(read)).Message.ShouldBe("Timed out waiting for a free PostgreSQL connection.");
        breaker.IsOpen.ShouldBeFalse();
        free.SetResult();
        await holding;
        (await pool.ReadAsync(OneAsync, default)).ShouldBe(1);
    }

    [Fact]
    public async Task Read_from_a_missing_server_is_an_outage_and_opens_the_breaker()
    {
        using var breaker = new DatabaseBreaker("reads", new FakeTimeProvider());
        await using var pool = PostgresDatabase.OpenLists($"Host=127.0.0.1;Port={Ports.Free()};Username=x;Database=x", breaker);
        for (var i = 0; i < 2; i++)
            await Should.ThrowAsync<JournalUnavailableException>(pool.ReadAsync(OneAsync, default));
        breaker.IsOpen.ShouldBeTrue();
    }

    [Fact]
    public async Task Canceled_read_that_times_out_does_not_keep_the_breaker_closed()
    {
        var time = new FakeTimeProvider();
        using var breaker = new DatabaseBreaker("reads", time);
        await using var pool = PostgresDatabase.OpenLists(await SharedPostgres.CreateDatabaseAsync(), breaker, factor: TestTimeLimits.Factor);
        var timeout = new NpgsqlException("Exception while reading from stream", new TimeoutException());
        using var probe = new CancellationTokenSource();

        var canceled = pool.ReadAsync<int>(
            async _ =>
            {
                await probe.CancelAsync();
                throw timeout;
            },
            probe.Token);
        (await Record.ExceptionAsync(() => canceled)).ShouldBeAssignableTo<OperationCanceledException>();
        for (var i = 0; i < 2; i++)
            await Should.ThrowAsync<JournalUnavailableException>(pool.ReadAsync<int>(_ => throw timeout, default));

        breaker.IsOpen.ShouldBeTrue();
    }

    [Fact]
    public async Task State_read_fails_at_its_time_limit_although_the_driver_still_waits()
    {
        var time = new FakeTimeProvider();
        await using var database = new PostgresDatabase(await SharedPostgres.CreateDatabaseAsync(), time, timeLimits: TestTimeLimits.High);
        var driver = new TaskCompletionSource<int>();

        var read = database.States.ReadAsync(_ => driver.Task, default);
        await Eventually.Async(() =>
        {
            time.Advance(TestTimeLimits.High.Scale(TimeSpan.FromSeconds(7)));
            return read.IsCompleted;
        });

        await Should.ThrowAsync<JournalUnavailableException>(read);
        driver.SetResult(0);
    }

    private static async Task<int> OneAsync(DbConnection connection) =>
        (await connection.QueryAsync("SELECT 1", null, row => row.GetInt32(0), default)).ShouldHaveSingleItem();
}
