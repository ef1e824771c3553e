using System.Globalization;
using Approvals.Application.Audit;
using Approvals.Application.Journal;
using Approvals.Storage.Journal;
using Approvals.Storage.Postgres;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresPlanTests
{
    private const int Approvals = 300;

    [Fact]
    public async Task Writer_that_started_with_empty_tables_uses_the_primary_key_after_they_have_grown()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default);
        // The statistics now say that the tables are empty, so every index looks equally good to the planner.
        await database.QueryAsync("TRUNCATE approval_requests");
        await database.QueryAsync("VACUUM ANALYZE");
        var created = Enumerable.Range(0, Approvals).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        await using (var writer = new PostgresBatchWriter(services.GetRequiredService<PostgresDatabase>(), TimeSpan.Zero))
        {
            await CommitAsync(writer, created);
            await CommitAsync(writer, created.Select(entry => CommandSteps.Next(entry.After, now, Some.Approve(Some.Ann))));
        }

        await EndSessionsAsync(database);
        await Eventually.Async(async () => await ReadAsync(database, "approval_requests", "=") >= Approvals, because: "the primary key was not used");
        (await ReadAsync(database, "approval_requests", "<>")).ShouldBeLessThan(Approvals);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(Approvals)]
    public async Task Plan_for_states_is_kept_and_reads_only_what_is_asked_for_after_the_table_has_grown(int othersWhenPlanned)
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        var id = Guid.CreateVersion7();
        await journal.AppendAsync(CommandSteps.Create(id, now), default);
        await CreateAsync(othersWhenPlanned);
        await database.QueryAsync("VACUUM ANALYZE");
        // The driver prepares a statement at its second call, and PostgreSQL keeps a plan after five more.
        for (var i = 0; i < 10; i++)
            await journal.LoadAsync([id], default);
        await CreateAsync(Approvals);

        var (plan, kept) = await services.GetRequiredService<PostgresDatabase>().States.ReadAsync(
            async connection =>
            {
                var load = (await connection.QueryAsync(
                    "SELECT name, generic_plans FROM pg_prepared_statements WHERE statement LIKE '%r.remarks%'", null,
                    row => (Name: row.GetString(0), Kept: row.GetInt64(1)), default)).ShouldHaveSingleItem();
                var lines = await connection.QueryAsync($"EXPLAIN ANALYZE EXECUTE \"{load.Name}\" ('{{{id}}}')", null, row => row.GetString(0), default);
                return (string.Join('\n', lines), load.Kept);
            },
            default);
        kept.ShouldBePositive("every call was planned anew");
        plan.ShouldContain("approval_requests_pkey");
        plan.ShouldNotContain("Rows Removed");

        Task CreateAsync(int count) => Task.WhenAll(Enumerable.Range(0, count).Select(_ => journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default)));
    }

    [Fact]
    public async Task Root_of_the_audit_log_reads_each_row_a_few_times_although_the_statistics_say_that_there_is_one()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now), default);
        await database.QueryAsync("VACUUM ANALYZE");
        await using (var writer = new PostgresBatchWriter(services.GetRequiredService<PostgresDatabase>(), TimeSpan.Zero))
            await CommitAsync(writer, Enumerable.Range(0, Approvals).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)));
        var roots = services.GetRequiredService<IAuditRootStore>();
        var position = await roots.SettledPositionAsync(default);
        (await roots.ComputeAsync([position], _ => { }, default))[position].Approvals.ShouldBe(Approvals + 1);
        await EndSessionsAsync(database);
        await Eventually.Async(async () => await ReadAsync(database, "approval_audit_log", "=") >= Approvals, because: "the primary key was not used");
        (await ReadAsync(database, "approval_audit_log", "<>")).ShouldBeLessThan(10 * Approvals);
    }

    private static async Task CommitAsync(PostgresBatchWriter writer, IEnumerable<JournalEntry> entries)
    {
        var batch = entries.Select(entry => new PendingEntry(entry, default)).ToList();
        await writer.CommitAsync(batch);
        (await Task.WhenAll(batch.Select(pending => pending.Outcome))).ShouldAllBe(result => result.Accepted);
    }

    /// <summary>A session reports its statistics when it ends, and the pool would keep it for longer.</summary>
    private static async Task EndSessionsAsync(PostgresDatabaseOf database) =>
        await database.QueryAsync("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()");

    /// <summary>How many entries of the indexes of a table were read: of the primary key with "=", of all others with "&lt;&gt;".</summary>
    private static async Task<long> ReadAsync(PostgresDatabaseOf database, string table, string comparison)
    {
        var read = await database.QueryAsync($"SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE relname = '{table}' AND indexrelname {comparison} '{table}_pkey'");
        return Convert.ToInt64(read[0][0], CultureInfo.InvariantCulture);
    }
}
