using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>Acknowledged commits survive a stop and a crash of the server.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresCrashTests(PostgresFixture own) : IClassFixture<PostgresFixture>
{
    [Fact]
    public async Task Stopped_server_is_unavailable_and_works_again_after_its_start()
    {
        await using var database = await own.NewDatabaseAsync();
        var services = await database.ServicesAsync();
        var journal = services.GetRequiredService<IJournal>();
        var create = CommandSteps.Create(Guid.CreateVersion7(), (await journal.LoadAsync([], default)).DatabaseTime);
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
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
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
            return false;
        }
    }
}
