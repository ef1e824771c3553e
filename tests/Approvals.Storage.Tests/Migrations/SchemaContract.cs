using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Storage.Migrations;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Migrations;

public abstract class SchemaContract : JournalContract
{
    [Fact]
    public async Task Schema_can_be_prepared_again_without_a_change()
    {
        var created = await CreatedAsync();
        await Services.GetRequiredService<ISchema>().PrepareAsync(default);
        ShouldBeSame(await LoadAsync(created.Id), created);
    }

    [Fact]
    public async Task Older_program_restarts_on_the_schema_of_a_newer_one()
    {
        var created = await CreatedAsync();
        await ApplyNewerAsync("CREATE TABLE added_later (id integer)");
        await Services.DisposeAsync();
        await using var restarted = await Database.OpenAsync();
        var difference = await restarted.GetRequiredService<ISchema>().CompareAsync(default);
        difference.Newer.ShouldBe(["9999_newer"]);
        difference.Missing.ShouldBeEmpty();
        var journal = restarted.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        (await journal.AppendAsync(CommandSteps.Next(created, now, Some.Approve(Some.Ann)), default)).Accepted.ShouldBeTrue();
    }

    [Fact]
    public async Task Schema_that_needs_a_newer_program_is_refused_in_one_line()
    {
        await ApplyNewerAsync("UPDATE schema_migrations SET compatible_from = 9999 WHERE version = 9999");
        var refused = await RefusalAsync();
        refused.ShouldContain("9999_newer");
        refused.ShouldContain("Upgrade the server");
        refused.ShouldNotContain("\n");
    }

    [Fact]
    public async Task New_and_upgraded_databases_admit_the_previous_release_and_no_earlier_one()
    {
        var schema = Services.GetRequiredService<ISchema>();
        (await OldestAdmittedAsync()).ShouldBe(RollbackPlan.PreviousSchema);
        await Database.UseSchemaAsync(47);

        await schema.PrepareAsync(default);

        (await OldestAdmittedAsync()).ShouldBe(RollbackPlan.PreviousSchema);
        (await RollbackPlan.ReadAsync(Services, default)).ShouldBeNull();
    }

    [Fact]
    public async Task Rollback_admits_the_previous_release_and_no_earlier_one()
    {
        await Services.GetRequiredService<IOlderVersions>().ShutOutAsync(default);
        (await OldestAdmittedAsync()).ShouldBe(RollbackPlan.PreviousSchema + 1);

        await Services.GetRequiredService<ISchema>().RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: false, default);

        (await OldestAdmittedAsync()).ShouldBe(RollbackPlan.PreviousSchema);
    }

    [Fact]
    public async Task Declared_loss_is_reported_only_if_the_database_has_such_records()
    {
        var undo = new Migration(9999, "requests", """
            -- Loses: Requests
            -- Effect: They are gone.
            -- Count: SELECT count(*) FROM approval_requests
            -- Loses: Freezes
            -- Effect: They end.
            -- Count: SELECT count(*) FROM freezes
            """);
        await CreatedAsync();

        var losses = await Services.GetRequiredService<SqlDatabase>().Requests.ReadAsync(
            connection => DeclaredLoss.CountAsync(connection, [undo], default), default);

        losses.ShouldBe([new DataLoss("9999_requests", "Requests", "They are gone.", 1)]);
    }

    [Fact]
    public async Task Rollback_that_reverts_nothing_still_admits_the_previous_release()
    {
        (await Services.GetRequiredService<ISchema>().RevertAsync(9999, allowDataLoss: false, default)).ShouldBeEmpty();

        (await OldestAdmittedAsync()).ShouldBe(RollbackPlan.PreviousSchema);
    }

    [Fact]
    public async Task Schema_with_a_changed_migration_is_refused_in_one_line()
    {
        await Database.QueryAsync("UPDATE schema_migrations SET checksum = 'other' WHERE version = 1");
        var refused = await RefusalAsync();
        refused.ShouldContain("0001");
        refused.ShouldNotContain("\n");
    }

    [Fact]
    public async Task Migration_of_a_newer_program_is_not_taken_back_by_an_older_one()
    {
        await ApplyNewerAsync("CREATE TABLE added_later (id integer)");
        var schema = Services.GetRequiredService<ISchema>();
        var rollback = schema.RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: true, default);
        (await Should.ThrowAsync<SchemaException>(rollback)).Message.ShouldContain("9999");
        (await schema.CompareAsync(default)).Missing.ShouldBeEmpty();
    }

    /// <summary>
    /// Such a database has another first migration, and higher migration numbers than this program knows. A newer program would refuse it too, so the
    /// message must not ask for one.
    /// </summary>
    [Fact]
    public async Task Schema_from_before_the_first_release_is_refused_with_instructions()
    {
        await Database.QueryAsync("UPDATE schema_migrations SET checksum = 'other' WHERE version = 1");
        await Database.QueryAsync(
            "INSERT INTO schema_migrations (version, name, checksum, applied_at) SELECT max(version) + 1, 'another', 'another', max(applied_at) FROM schema_migrations");
        var refused = await RefusalAsync();
        refused.ShouldContain("to a new database");
        refused.ShouldNotContain("Upgrade the server");
        refused.ShouldNotContain("\n");
    }

    [Fact]
    public async Task Journal_with_a_full_queue_refuses_entries_and_loses_none()
    {
        await Services.DisposeAsync();
        await using var narrow = await Database.OpenAsync(queueCapacity: 4);
        var journal = narrow.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        var creates = Enumerable.Range(0, 500).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        var outcomes = await Task.WhenAll(creates.Select(async create =>
        {
            try
            {
                return (await journal.AppendAsync(create, default)).Accepted;
            }
            catch (JournalOverloadedException)
            {
                return false;
            }
        }));
        outcomes.ShouldContain(false);
        var kept = await journal.LoadAsync([.. creates.Select(create => create.Id)], default);
        creates.Where((create, i) => kept.Approvals.ContainsKey(create.Id) != outcomes[i]).ShouldBeEmpty();
    }

    private async Task<long> OldestAdmittedAsync() =>
        (long)(await Database.QueryAsync("SELECT CAST(max(compatible_from) AS bigint) FROM schema_migrations"))[0][0]!;

    private async Task<string> RefusalAsync() =>
        (await Should.ThrowAsync<SchemaException>(Services.GetRequiredService<ISchema>().PrepareAsync(default))).Message;

    /// <summary>Applies a migration that this program does not know, as a newer program would.</summary>
    private async Task ApplyNewerAsync(string sql) => await Services.GetRequiredService<SqlDatabase>().Unlimited.TransactionAsync(
        async connection =>
        {
            await new Migration(9999, "newer", sql).ApplyAsync(connection, default);
            return true;
        },
        default);
}
