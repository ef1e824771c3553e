using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Storage.Postgres;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>
/// A call without a free connection means overload. A database that does not answer means an outage, and only this opens the breaker.
/// </summary>
public sealed class PostgresOverloadTests
{
    [Fact]
    [Trait("Tier", "System")]
    public async Task Read_without_a_free_connection_is_overload_and_leaves_the_breaker_closed()
    {
        var connectionString = await SharedPostgres.CreateDatabaseAsync();
        using var breaker = new DatabaseBreaker("reads", TimeProvider.System, NullLogger.Instance);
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
        using var breaker = new DatabaseBreaker("reads", new FakeTimeProvider(), NullLogger.Instance);
        await using var pool = PostgresDatabase.OpenLists($"Host=127.0.0.1;Port={Ports.Free()};Username=x;Database=x", breaker);
        for (var i = 0; i < 2; i++)
            await Should.ThrowAsync<JournalUnavailableException>(pool.ReadAsync(OneAsync, default));
        breaker.IsOpen.ShouldBeTrue();
    }

    private static async Task<int> OneAsync(DbConnection connection) =>
        (await connection.QueryAsync("SELECT 1", null, row => row.GetInt32(0), default)).ShouldHaveSingleItem();
}
