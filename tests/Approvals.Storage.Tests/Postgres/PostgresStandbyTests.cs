using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Application.Reading;
using Approvals.Application.Sessions;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>
/// Every commit waits for a synchronous standby that is away. When such a wait is cancelled, as the driver does after a timeout, the server reports success
/// and shows the commit to everybody, and a failover would lose it.
/// </summary>
[Trait("Tier", "CI")]
public sealed class PostgresStandbyTests(PostgresFixture fixture) : IClassFixture<PostgresFixture>, IAsyncLifetime
{
    private PostgresDatabaseOf database = null!;

    public async Task InitializeAsync()
    {
        database = await fixture.NewDatabaseAsync();
        await (await database.OpenAsync()).DisposeAsync();
    }

    public async Task DisposeAsync()
    {
        await fixture.Server.ConfigureAsync("RESET ALL");
        await database.DisposeAsync();
    }

    [Fact]
    public async Task Decision_that_no_standby_has_is_neither_acknowledged_nor_shown_by_any_node()
    {
        await using var node = database.Compose();
        var journal = node.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        var (create, pending) = (CommandSteps.Create(Guid.CreateVersion7(), now), CommandSteps.Create(Guid.CreateVersion7(), now));
        (await journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        (await journal.AppendAsync(pending, default)).Accepted.ShouldBeTrue();
        var cancel = CommandSteps.Next(create.After, now, Some.Cancel());
        await LoseStandbyAsync();

        await ShouldBeUnavailableAsync(other => other.GetRequiredService<IJournal>().AppendAsync(cancel, default));
        (await database.QueryAsync($"SELECT status FROM approval_requests WHERE id = '{create.Id}'"))[0][0].ShouldBe("cancelled", "the server shows it all the same");
        await ShouldBeUnavailableAsync(other => other.GetRequiredService<IJournal>().AppendAsync(CommandSteps.Check(cancel.After), default));
        (await journal.LoadAsync([create.Id], default)).HasStandby.ShouldBeTrue("whoever answers from it has to check it before");
        await ShouldBeUnavailableAsync(other => other.GetRequiredService<IApprovalReader>().FindAsync(create.Id, default));
        (await node.GetRequiredService<IApprovalReader>().FindAsync(pending.Id, default)).ShouldNotBeNull("nobody goes on because of a pending one");

        await fixture.Server.ConfigureAsync("RESET synchronous_standby_names");
        (await node.GetRequiredService<IApprovalReader>().FindAsync(create.Id, default)).ShouldBeOfType<Approval.Decided>();
    }

    [Fact]
    public async Task Keys_and_ended_sessions_that_no_standby_has_are_not_acknowledged_nor_are_their_repeats()
    {
        await LoseStandbyAsync();
        var session = Guid.NewGuid();
        var key = new NewApiKey
        {
            Id = Guid.CreateVersion7(),
            Digest = "digest",
            Name = "ci",
            Prefix = "ak_abcde",
            Roles = ["requester"],
            Groups = [],
            ExpiresAt = null,
            CreatedBy = Principal.User("root"),
            Guard = new IdempotencyKey("k", "scope", "body"),
        };
        for (var attempt = 0; attempt < 2; attempt++)
        {
            await ShouldBeUnavailableAsync(node => node.GetRequiredService<IEndedSessionStore>().AddAsync(session, TimeSpan.FromDays(1), default));
            await ShouldBeUnavailableAsync(node => node.GetRequiredService<IApiKeyStore>().AddAsync(key, default));
        }
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Decision_can_be_read_while_the_server_takes_no_writes()
    {
        await using var standby = await fixture.Server.StartStandbyAsync("standby");
        await using var node = database.Compose();
        var journal = node.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        var create = CommandSteps.Create(Guid.CreateVersion7(), now);
        (await journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        (await journal.AppendAsync(CommandSteps.Next(create.After, now, Some.Cancel()), default)).Accepted.ShouldBeTrue();
        await fixture.Server.ConfigureAsync("SET synchronous_standby_names = 'standby'");
        await fixture.Server.ConfigureAsync("SET default_transaction_read_only = on");
        await Eventually.Async(async () => (await journal.LoadAsync([], default)).HasStandby, because: "the server has not taken the setting over");
        await Eventually.Async(
            async () =>
            {
                try
                {
                    await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default);
                    return false;
                }
                catch (JournalUnavailableException refused)
                {
                    return refused.Message.Contains("was not sent", StringComparison.Ordinal);
                }
            },
            because: "the circuit breaker for writes is not open");

        (await node.GetRequiredService<IApprovalReader>().FindAsync(create.Id, default)).ShouldBeOfType<Approval.Decided>();
    }

    [Fact]
    public async Task Without_a_standby_the_service_needs_no_right_to_emit_messages()
    {
        await PostgresServer.ExecuteAsync(
            database.ConnectionString,
            """
            DO $$ BEGIN
              EXECUTE (
                SELECT string_agg('REVOKE EXECUTE ON FUNCTION ' || oid::regprocedure || ' FROM PUBLIC', ';') FROM pg_proc WHERE proname = 'pg_logical_emit_message');
              CREATE ROLE plain LOGIN;
              GRANT ALL ON ALL TABLES IN SCHEMA public TO plain;
            END $$
            """);
        await using var hardened = new PostgresDatabaseOf(new NpgsqlConnectionStringBuilder(database.ConnectionString) { Username = "plain" }.ConnectionString);
        await using var node = hardened.Compose();
        var journal = node.GetRequiredService<IJournal>();
        var create = CommandSteps.Create(Guid.CreateVersion7(), (await journal.LoadAsync([], default)).DatabaseTime);
        (await journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        (await journal.AppendAsync(CommandSteps.Check(create.After), default)).Accepted.ShouldBeTrue();
    }

    /// <summary>Runs a call on a node of its own, which has not seen yet that the standby is away, and cancels the wait of its commit.</summary>
    private async Task ShouldBeUnavailableAsync(Func<IServiceProvider, Task> call)
    {
        await using var node = database.Compose();
        var running = call(node);
        await Eventually.Async(
            async () =>
            {
                await CancelWaitsAsync();
                return running.IsCompleted;
            },
            because: "the call has not ended");
        (await Should.ThrowAsync<JournalUnavailableException>(running)).Message.ShouldContain("standby");
    }

    /// <summary>Makes every commit wait for a standby that does not exist.</summary>
    private async Task LoseStandbyAsync()
    {
        await fixture.Server.ConfigureAsync("SET synchronous_standby_names = 'nobody'");
        // The server applies this setting a moment later. From then on a commit waits.
        var commit = Task.CompletedTask;
        await Eventually.Async(
            async () =>
            {
                if (commit.IsCompleted)
                    commit = PostgresServer.ExecuteAsync(database.ConnectionString, "SELECT pg_logical_emit_message(true, 'test', '')");
                return await CancelWaitsAsync() > 0;
            },
            because: "commits do not wait for the standby");
        await commit;
    }

    /// <returns>How many commits were waiting.</returns>
    private async Task<int> CancelWaitsAsync() =>
        (await database.QueryAsync("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")).Count;
}
