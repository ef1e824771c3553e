using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Sessions;
using Approvals.Storage.Postgres;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>Something ends the sessions of the service while it does nothing. The next call of every pool, and the next commit, must succeed.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresSessionTests(PostgresFixture fixture) : IClassFixture<PostgresFixture>, IAsyncLifetime
{
    private readonly FakeTimeProvider time = new(TimeProvider.System.GetUtcNow());
    private PostgresDatabaseOf database = null!;

    private PostgresServer Server => fixture.Server;

    public async Task InitializeAsync() => database = await fixture.NewDatabaseAsync();

    public async Task DisposeAsync() => await database.DisposeAsync();

    [Fact]
    public Task Administrator_who_ends_all_sessions_is_not_noticed() => IsNotNoticedAsync(() => PostgresServer.EndSessionsAsync(database.ConnectionString));

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Time_limit_for_idle_sessions_is_not_noticed()
    {
        await (await database.OpenAsync()).DisposeAsync();
        await using var limited = new PostgresDatabaseOf(database.ConnectionString + ";Options=-c idle_session_timeout=2s");
        await IsNotNoticedAsync(
            () => Eventually.Async(
                async () => (await database.QueryAsync("SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()")).Count == 0,
                because: "the server does not end idle sessions"),
            limited);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public Task Restart_of_the_server_is_not_noticed() => IsNotNoticedAsync(async () =>
    {
        await Server.StopAsync();
        await Server.StartAsync();
    });

    [Fact]
    [Trait("Tier", "Release")]
    public Task Crash_of_the_server_is_not_noticed_after_a_second() => IsNotNoticedAsync(
        async () =>
        {
            await Server.CrashAndRestartAsync();
            time.Advance(TimeSpan.FromSeconds(1));
        });

    [Fact]
    public async Task Proxy_that_drops_idle_connections_is_not_noticed_after_a_second()
    {
        await using var link = TcpLink.ToDatabase(database.ConnectionString);
        await using var behind = new PostgresDatabaseOf(link.Over(database.ConnectionString));
        await IsNotNoticedAsync(
            () =>
            {
                link.Cut();
                time.Advance(TimeSpan.FromSeconds(1));
                return Task.CompletedTask;
            },
            behind);
    }

    [Fact]
    public async Task Several_hosts_in_the_connection_string_make_no_difference()
    {
        var several = new NpgsqlConnectionStringBuilder(database.ConnectionString) { Host = $"127.0.0.1:{Server.Port},127.0.0.1:{Ports.Free()}" };
        several.Remove("Port");
        await using var cluster = new PostgresDatabaseOf(several.ConnectionString);
        await IsNotNoticedAsync(() => PostgresServer.EndSessionsAsync(database.ConnectionString), cluster);
    }

    [Fact]
    public async Task Server_that_refuses_new_sessions_is_asked_once()
    {
        await using var own = new PostgresDatabase(database.ConnectionString, time, timeLimits: TestTimeLimits.High);
        var name = new NpgsqlConnectionStringBuilder(database.ConnectionString).Database!;
        await PostgresServer.ExecuteAsync(Server.ConnectionString("postgres"), $"ALTER DATABASE {name} ALLOW_CONNECTIONS false");
        var attempts = 0;
        await Should.ThrowAsync<JournalUnavailableException>(own.Requests.ReadAsync(_ => Task.FromResult(++attempts), default));
        attempts.ShouldBe(0);
        await PostgresServer.ExecuteAsync(Server.ConnectionString("postgres"), $"ALTER DATABASE {name} ALLOW_CONNECTIONS true");
    }

    /// <param name="of">The database of the service, if it is not reached directly.</param>
    private async Task IsNotNoticedAsync(Func<Task> end, PostgresDatabaseOf? of = null)
    {
        await using var services = await (of ?? database).OpenAsync(time);
        var (journal, pools) = (services.GetRequiredService<IJournal>(), services.GetRequiredService<PostgresDatabase>());
        var create = CommandSteps.Create(Guid.CreateVersion7(), (await journal.LoadAsync([], default)).DatabaseTime, Some.Create(Some.Request(min: 2)));
        (await journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        // Found by their type, so that the test covers every pool that is added.
        var all = typeof(SqlDatabase).GetProperties().Where(property => property.PropertyType == typeof(ISqlPool)).ToDictionary(
            property => property.Name, property => (ISqlPool)property.GetValue(pools)!);
        foreach (var pool in all.Values)
            await FillAsync(pool);
        var now = (await journal.LoadAsync([], default)).DatabaseTime;

        await end();
        (await journal.AppendAsync(CommandSteps.Next(create.After, now, Some.Comment(Some.Ann, "Which window?")), default)).Accepted.ShouldBeTrue();
        foreach (var (name, pool) in all)
            (await pool.ReadAsync(connection => connection.QueryAsync("SELECT 1", null, row => row.GetInt32(0), default), default)).ShouldBe([1], name);

        await end();
        await services.GetRequiredService<IEndedSessionStore>().AddAsync(Guid.NewGuid(), TimeSpan.FromDays(1), default);
        (await services.GetRequiredService<IApprovalReader>().FindAsync(create.Id, default)).ShouldNotBeNull().Version.ShouldBe(2);
    }

    /// <summary>Opens two sessions of a pool, so that one that has ended is left after the first call.</summary>
    private static async Task FillAsync(ISqlPool pool)
    {
        var open = 0;
        await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => pool.ReadAsync(
            async connection =>
            {
                Interlocked.Increment(ref open);
                await Eventually.Async(() => Volatile.Read(ref open) >= 2, because: "the pool gives no second connection");
                return await connection.QueryAsync("SELECT 1", null, row => row.GetInt32(0), default);
            },
            default)));
    }
}
