using System.Diagnostics;
using System.Globalization;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Storage.Postgres;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>Calls fail while the database is unavailable, and succeed again when it is back.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresOutageTests(PostgresFixture fixture) : IClassFixture<PostgresFixture>, IAsyncLifetime
{
    private PostgresDatabaseOf database = null!;
    private ServiceProvider services = null!;
    private Approval approval = null!;

    private PostgresServer Server => fixture.Server;

    private IJournal Journal => services.GetRequiredService<IJournal>();

    private IApprovalReader Reader => services.GetRequiredService<IApprovalReader>();

    public async Task InitializeAsync()
    {
        database = await fixture.NewDatabaseAsync();
        database.TimeLimits = TimeLimits.Standard;
        services = await database.ServicesAsync();
        var create = CommandSteps.Create(Guid.CreateVersion7(), (await Journal.LoadAsync([], default)).DatabaseTime);
        (await Journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        approval = create.After;
    }

    public async Task DisposeAsync() => await database.DisposeAsync();

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Call_without_a_time_limit_begins_an_outage_only_on_a_running_node(bool isRunning)
    {
        var outage = new DatabaseOutage();
        await using var own = new PostgresDatabase(database.ConnectionString, TimeProvider.System, outage: outage);
        if (isRunning)
            await own.Background.ExecuteAsync("SELECT 1", null, default);
        await Server.StopAsync();
        try
        {
            var failure = await Should.ThrowAsync<JournalUnavailableException>(() => own.Unlimited.ExecuteAsync("SELECT 1", null, default));
            outage.Explains(failure, reason: null).ShouldBe(isRunning);
        }
        finally
        {
            await Server.StartAsync();
        }
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Hanging_server_fails_calls_after_a_timeout_then_at_once_and_works_again_when_it_continues()
    {
        var pids = await BackendsAsync();
        await SignalAsync("STOP", pids);
        try
        {
            await FailAllAsync();
            // Writes and reads are tested in parallel. The call that tries whether the server is back waits for a whole timeout, and one after the
            // other these waits would add up.
            var sent = await Task.WhenAll(CountSentAsync(CheckAsync), CountSentAsync(() => Reader.FindAsync(approval.Id, default)));
            sent.ShouldAllBe(count => count <= 2, "the circuit breaker refuses the other calls without sending them");
        }
        finally
        {
            await SignalAsync("CONT", pids);
        }

        await RecoversAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Stopped_server_fails_calls_at_once_and_works_again_after_its_start()
    {
        await Server.StopAsync();
        await FailAllAsync();
        await Server.StartAsync();
        await RecoversAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Read_only_server_still_answers_reads()
    {
        await Server.ConfigureAsync("SET default_transaction_read_only = on");
        var now = (await Journal.LoadAsync([], default)).DatabaseTime;
        await Eventually.Async(async () =>
        {
            try
            {
                await Journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default);
                return false;
            }
            catch (JournalUnavailableException)
            {
                return true;
            }
        });
        (await Reader.FindAsync(approval.Id, default)).ShouldNotBeNull();
        await Server.ConfigureAsync("RESET default_transaction_read_only");
        await Eventually.Async(async () =>
        {
            try
            {
                return (await Journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default)).Accepted;
            }
            catch (JournalUnavailableException)
            {
                return false;
            }
        });
    }

    [Fact]
    public async Task Writable_host_is_found_among_several_hosts_also_after_a_failover()
    {
        await using var otherServer = await PostgresServer.StartNewAsync();
        var (first, second) = (await TwinAsync(Server), await TwinAsync(otherServer));
        await using (var alone = await new PostgresDatabaseOf(second.ConnectionString).OpenAsync())
            (await alone.GetRequiredService<IJournal>().LoadAsync([], default)).Approvals.ShouldBeEmpty();
        var both = new NpgsqlConnectionStringBuilder(first.ConnectionString)
        {
            Host = $"{first.Host}:{first.Port},{second.Host}:{second.Port}",
            TargetSessionAttributes = "read-write",
        };
        both.Remove("Port");
        await using var cluster = await new PostgresDatabaseOf(both.ConnectionString).OpenAsync();
        var journal = cluster.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        (await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default)).Accepted.ShouldBeTrue();
        await cluster.GetRequiredService<IApprovalReader>().PingAsync(default);
        await Server.StopAsync();
        await Eventually.Async(async () =>
        {
            try
            {
                await cluster.GetRequiredService<IApprovalReader>().PingAsync(default);
                return (await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default)).Accepted;
            }
            catch (JournalUnavailableException)
            {
                return false;
            }
        }, because: "the other host was not found");
        (await new PostgresDatabaseOf(second.ConnectionString).QueryAsync("SELECT count(*) FROM approval_requests"))[0][0].ShouldBe(1L);
    }

    /// <summary>Creates a database that has the same name on every server.</summary>
    private static async Task<NpgsqlConnectionStringBuilder> TwinAsync(PostgresServer server)
    {
        var settings = new NpgsqlConnectionStringBuilder(await server.CreateDatabaseAsync());
        await PostgresServer.ExecuteAsync(settings.ConnectionString, "CREATE DATABASE twin");
        settings.Database = "twin";
        return settings;
    }

    private Task<AppendResult> CheckAsync() => Journal.AppendAsync(CommandSteps.Check(approval), default);

    private async Task FailAllAsync()
    {
        var calls = Enumerable.Range(0, 20).SelectMany(_ => new[] { FailsAsync(CheckAsync()), FailsAsync(Reader.FindAsync(approval.Id, default)) });
        await Task.WhenAll(calls).WaitAsync(Eventually.DefaultDeadline);
    }

    /// <summary>Makes 20 failing calls one after the other, and counts those that the circuit breaker let through.</summary>
    private static async Task<int> CountSentAsync<T>(Func<Task<T>> call)
    {
        var sent = 0;
        for (var i = 0; i < 20; i++)
            sent += (await FailsAsync(call())).InnerException is Polly.CircuitBreaker.BrokenCircuitException ? 0 : 1;
        return sent;
    }

    private async Task RecoversAsync()
    {
        await Eventually.Async(async () =>
        {
            try
            {
                return (await CheckAsync()).Accepted && await Reader.FindAsync(approval.Id, default) is not null;
            }
            catch (JournalException)
            {
                return false;
            }
        }, because: "it did not recover");
    }

    private static async Task<Exception> FailsAsync(Task call)
    {
        var failure = await Should.ThrowAsync<Exception>(call);
        failure.ShouldBeAssignableTo<JournalException>(failure.ToString());
        return failure;
    }

    private async Task<IReadOnlyList<int>> BackendsAsync() =>
        [Server.ProcessId, .. (await database.QueryAsync("SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid() ")).Select(row => (int)row[0]!)];

    private static async Task SignalAsync(string signal, IReadOnlyList<int> pids)
    {
        foreach (var pid in pids)
        {
            using var kill = Process.Start("kill", ["-" + signal, pid.ToString(CultureInfo.InvariantCulture)]);
            await kill.WaitForExitAsync();
        }
    }
}
