using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Application.PersonalData;
using Approvals.Domain;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Reporting;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Migrations;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Maintenance;

/// <summary>An older version drops the members that it does not know. Here, the dropped member is the comment of a vote.</summary>
public abstract class StateRebuildContract : JournalContract
{
    private const string DropComment = "state = replace(state, '\"comment\":\"Checked\"', '\"comment\":null')";

    protected IRebuild Rebuild => Services.GetServices<IRebuild>().OfType<StateRebuild>().Single();

    protected IRebuildStatus Status => Services.GetRequiredService<IRebuildStatus>();

    [Fact]
    public async Task Writes_of_this_version_need_no_rebuild()
    {
        await ApplyAsync(await VotedAsync(), Some.Approve(Some.Bob));

        (await Rebuild.PendingAsync(default)).ShouldBeNull();
    }

    [Fact]
    public async Task State_that_an_older_version_rewrote_is_derived_when_it_is_loaded_and_stored_in_the_background()
    {
        var approval = await VotedAsync();
        // The rebuild leaves the previous release's column as it is.
        await Database.QueryAsync("UPDATE approval_requests SET written_version = version");
        var rows = await Database.AllValuesAsync();
        await RewriteAsOlderVersionAsync(approval);
        await Database.QueryAsync("DELETE FROM approval_votes");

        ShouldBeSame(await LoadAsync(approval.Id), approval);
        ShouldBeSame((await Journal.LoadSettledAsync(approval.Id, default)).Approvals[approval.Id], approval);
        (await StoredStateAsync(approval)).ShouldNotContain("Checked", customMessage: "a load writes nothing");
        (await Status.PendingAsync(default)).ShouldBe([new PendingRebuild("request state", 0, 0)]);
        (await CheckAsync()).ShouldBe(new ReadModelResult(1, 0, 0, Outdated: 1), "an older version's write is not tampering");

        await Services.FinishRebuildsAsync();

        (await Database.AllValuesAsync()).ShouldBe(rows);
    }

    [Fact]
    public async Task Request_stays_outdated_after_a_commit_of_this_version_until_all_its_rows_are_stored()
    {
        var approval = await ApplyAsync(await VotedAsync(), Some.Comment(Some.Bob, "Why now?"));
        await RewriteAsOlderVersionAsync(approval);
        await Database.QueryAsync("UPDATE approval_requests SET comments = '[]'");

        await ApplyAsync((await LoadAsync(approval.Id))!, Some.Approve(Some.Bob));
        (await LoadAsync(approval.Id))!.Comments.ShouldHaveSingleItem();
        await Services.FinishRebuildsAsync();

        (await LoadAsync(approval.Id))!.Comments.ShouldHaveSingleItem();
        (await CheckAsync()).ShouldBe(new ReadModelResult(1, 0, 0));
    }

    [Fact]
    public async Task Mark_of_an_unchanged_request_ends_unless_an_older_version_writes_it_after_the_comparison()
    {
        var quiet = await VotedAsync();
        var busy = await VotedAsync();
        await Database.QueryAsync("UPDATE approval_requests SET version = version, state = state || ' '");
        var database = Services.GetRequiredService<SqlDatabase>();
        var batch = await database.SnapshotAsync(
            connection => StateBatch.ReadAsync(connection, database.Dialect, "true", new { }, "", default), default);
        await RewriteAsOlderVersionAsync(busy);

        (await batch.ConfirmUnchangedAsync(database.Deliveries, database.Dialect, default)).ShouldBe(1);

        (await Database.CountAsync("outdated_requests", quiet.Id)).ShouldBe(0);
        (await Database.CountAsync("outdated_requests", busy.Id)).ShouldBe(1);
    }

    [Fact]
    public async Task Derived_state_still_recognizes_a_retried_command()
    {
        var entry = CommandSteps.Next(await VotedAsync(), await NowAsync(), Some.Comment(Some.Bob, "Why now?"));
        var command = new RecentCommand(Guid.NewGuid(), entry.After.UpdatedAt);
        var approval = entry.After with { RecentCommands = [command] };
        (await AppendAsync(entry with { After = approval })).ShouldBeTrue();
        await RewriteAsOlderVersionAsync(approval);

        (await LoadAsync(approval.Id))!.RecentCommands.ShouldBe([command]);
        await Services.FinishRebuildsAsync();
        (await LoadAsync(approval.Id))!.RecentCommands.ShouldBe([command]);
    }

    [Fact]
    public async Task Manual_change_is_reported_and_not_repaired()
    {
        var approval = await VotedAsync();
        await Database.QueryAsync($"UPDATE approval_requests SET {DropComment}");

        await Services.FinishRebuildsAsync();

        (await StoredStateAsync(approval)).ShouldNotContain("Checked");
        (await CheckAsync()).Different.ShouldBe(1);
    }

    [Fact]
    public async Task Upgrade_compares_every_existing_request_and_resumes_at_the_stored_position()
    {
        const int Total = StateBatch.MaxRequests + 1;
        var approvals = await Task.WhenAll(Enumerable.Range(0, Total).Select(_ => VotedAsync()));
        await UpgradeAfterAsync($"UPDATE approval_requests SET {DropComment}");
        var last = approvals.MaxBy(approval => approval.Id)!;

        await Rebuild.AdvanceAsync(default);
        await Rebuild.AdvanceAsync(default);
        (await Rebuild.PendingAsync(default)).ShouldBe(new PendingRebuild("request state", Total - 1, Total));
        (await StoredStateAsync(last)).ShouldNotContain("Checked");
        ShouldBeSame(await LoadAsync(last.Id), last);

        await using var restarted = Database.Compose();
        await restarted.GetServices<IRebuild>().OfType<StateRebuild>().Single().AdvanceAsync(default);
        (await Rebuild.PendingAsync(default)).ShouldBe(new PendingRebuild("request state", Total, Total));
        await restarted.FinishRebuildsAsync();
        (await Status.PendingAsync(default)).ShouldBeEmpty();
        (await CheckAsync()).ShouldBe(new ReadModelResult(Total, 0, 0));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Upgrade_stores_the_result_of_an_existing_request_for_the_filter(bool isErased)
    {
        var approval = await ApplyAsync(await VotedAsync(), Some.Approve(Some.Bob));
        approval = await ApplyAsync(approval, new ApprovalCommand.ReportResult(Some.Requester, ResultOutcome.Failed));
        if (isErased)
            await ApplyAsync(approval, new ApprovalCommand.Erase(Some.Operator, "Requested"));
        await UpgradeFromSchemaWithoutFilterColumnsAsync();

        await Services.FinishRebuildsAsync();

        (await Database.QueryAsync("SELECT result FROM approval_requests"))[0][0].ShouldBe("failed");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Upgrade_stores_an_existing_request_for_changes_for_the_filter(bool isErased)
    {
        var rejection = (ApprovalCommand.CastVote)Some.Reject(Some.Bob) with { Changes = new() };
        var approval = await ApplyAsync(await VotedAsync(), rejection);
        if (isErased)
            await ApplyAsync(approval, new ApprovalCommand.Erase(Some.Operator, "Requested"));
        await UpgradeFromSchemaWithoutFilterColumnsAsync();

        await Services.FinishRebuildsAsync();

        (await Database.QueryAsync("SELECT id FROM approval_requests WHERE requests_changes")).Count.ShouldBe(1);
    }

    [Fact]
    public async Task Upgrade_starts_an_unfinished_pass_of_the_previous_release_again()
    {
        var approval = await VotedAsync();
        var id = Database.Literal(approval.Id);

        await UpgradeAfterAsync($"""
            UPDATE approval_requests SET {DropComment};
            INSERT INTO state_rebuild (last_id, after_id, done, total) VALUES ({id}, {id}, 1, 1)
            """);

        ShouldBeSame(await LoadAsync(approval.Id), approval);
        await Services.FinishRebuildsAsync();
        (await StoredStateAsync(approval)).ShouldContain("Checked");
    }

    [Fact]
    public async Task Upgrade_does_not_write_a_request_that_is_up_to_date()
    {
        await VotedAsync();
        await UpgradeAfterAsync("SELECT 1");

        await Services.FinishRebuildsAsync();

        (await Database.QueryAsync("SELECT derived_version FROM approval_requests"))[0][0].ShouldBeNull();
    }

    [Theory]
    [InlineData("\"by\":[\"user:ann\"", "\"by\":[\"user:eve\"", true)]
    [InlineData("\"cause\":\"votes\"", "\"cause\":\"override\"", true)]
    [InlineData("Checked", "Dropped", false)]
    public async Task Changed_decision_is_not_explained_by_an_older_version(string original, string changed, bool isWrongDecision)
    {
        var approval = await ApplyAsync(await VotedAsync(), Some.Approve(Some.Bob));
        await Database.QueryAsync($"UPDATE approval_requests SET state = replace(state, '{original}', '{changed}')");
        var database = Services.GetRequiredService<SqlDatabase>();

        var batch = await database.SnapshotAsync(
            connection => StateBatch.ReadAsync(connection, database.Dialect, "id = @Id", new { approval.Id }, "", default), default);

        batch.Suspects.ShouldBe([approval.Id]);
        batch.WrongDecisions.Contains(approval.Id).ShouldBe(isWrongDecision);
    }

    [Fact]
    public async Task Upgrade_repairs_a_state_that_cannot_be_read()
    {
        var approval = await VotedAsync();
        await UpgradeAfterAsync("UPDATE approval_requests SET state = '{'");

        await Services.FinishRebuildsAsync();

        ShouldBeSame(await LoadAsync(approval.Id), approval);
    }

    [Theory]
    [InlineData("UPDATE approval_audit_log SET payload = replace(payload, 'Checked', 'Forged')", "The payload of version 2 was modified.")]
    [InlineData(
        "DELETE FROM approval_audit_log WHERE version = 2", "The hash chain does not end at the approval's current version and hash.")]
    [InlineData("DELETE FROM approval_audit_log", "The audit log has no entries for this request.")]
    public async Task Request_whose_chain_does_not_verify_keeps_its_state_and_is_reported(string damage, string fault)
    {
        var approval = await VotedAsync();
        await UpgradeAfterAsync("SELECT 1");
        await TamperAsync(damage);

        ShouldBeSame(await LoadAsync(approval.Id), approval);
        await Services.FinishRebuildsAsync();

        ShouldBeSame(await LoadAsync(approval.Id), approval);
        (await Status.PendingAsync(default)).ShouldBeEmpty();
        (await Status.UnverifiedAsync(default)).ShouldBe(new UnverifiedRequests(1, approval.Id, fault));
        (await CheckAsync()).Different.ShouldBe(1);
    }

    [Fact]
    public async Task Full_rebuild_refuses_a_forged_event_and_ends_the_report_after_its_repair()
    {
        var approval = await VotedAsync();
        await RewriteAsOlderVersionAsync(approval);
        await TamperAsync("UPDATE approval_audit_log SET payload = replace(payload, 'Checked', 'Forged')");
        await Services.FinishRebuildsAsync();

        (await RebuildAllAsync()).ShouldBe(new ReadModelResult(1, 1, 0, Unverified: 1));
        (await StoredStateAsync(approval)).ShouldNotContain("Forged");
        (await Status.UnverifiedAsync(default)).ShouldNotBeNull();

        await Database.QueryAsync("UPDATE approval_audit_log SET payload = replace(payload, 'Forged', 'Checked')");
        (await RebuildAllAsync()).ShouldBe(new ReadModelResult(1, 1, 0));
        (await Status.UnverifiedAsync(default)).ShouldBeNull();
        ShouldBeSame(await LoadAsync(approval.Id), approval);
    }

    [Fact]
    public async Task Erased_request_keeps_its_state()
    {
        var cancelled = await ApplyAsync(await VotedAsync(), Some.Cancel());
        var erased = await ApplyAsync(cancelled, new ApprovalCommand.Erase(Some.Operator, "Requested"));
        await UpgradeAfterAsync("SELECT 1");

        ShouldBeSame(await LoadAsync(erased.Id), erased);
        await Services.FinishRebuildsAsync();

        ShouldBeSame(await LoadAsync(erased.Id), erased);
        (await Status.UnverifiedAsync(default)).ShouldBeNull();
    }

    [Fact]
    public async Task Pseudonym_stays_in_the_state_and_in_every_list()
    {
        var person = Some.Bob.Name;
        var cancelled = await ApplyAsync(await VotedAsync(), Some.Cancel());
        var renamed = await ApplyAsync(cancelled, new ApprovalCommand.Pseudonymize(Some.Operator, person, Pseudonyms.For(Guid.NewGuid())));
        await Services.GetRequiredService<IPersonalDataStore>().RemoveFromListsAsync(person, renamed.Id, default);
        var assignees = await Database.QueryAsync("SELECT principal FROM approval_assignees ORDER BY principal");
        await UpgradeAfterAsync($"UPDATE approval_requests SET {DropComment}; DELETE FROM approval_assignees");

        ShouldBeSame(await LoadAsync(renamed.Id), renamed);
        await Services.FinishRebuildsAsync();

        ShouldBeSame(await LoadAsync(renamed.Id), renamed);
        (await Database.QueryAsync("SELECT principal FROM approval_assignees ORDER BY principal")).ShouldBe(assignees);
        assignees.ShouldNotContain(row => person.Text.Equals(row[0]));
    }

    [Fact]
    public async Task Version_that_runs_on_a_newer_schema_leaves_the_rebuild_to_the_newer_version()
    {
        var approval = await VotedAsync();
        await RewriteAsOlderVersionAsync(approval);
        await Database.QueryAsync(
            """
            INSERT INTO schema_migrations (version, name, checksum, applied_at)
            SELECT 9000, 'newer', checksum, applied_at FROM schema_migrations WHERE version = 1
            """);

        (await Rebuild.AdvanceAsync(default)).ShouldBe(RebuildStep.Complete);

        (await Database.CountAsync("outdated_requests", approval.Id)).ShouldBe(1);
    }

    /// <summary>Removes the protection of the audit log, and runs the SQL.</summary>
    protected abstract Task TamperAsync(string sql);

    protected async Task<Approval> VotedAsync() => await ApplyAsync(await CreatedAsync(), Some.Approve(Some.Ann, "Checked"));

    /// <summary>A commit of the previous release sets <c>written_version</c>, but not <c>derived_version</c>.</summary>
    protected Task RewriteAsOlderVersionAsync(Approval approval) => Database.QueryAsync(
        $"""
        UPDATE approval_requests SET version = version, written_version = version, {DropComment}
        WHERE id = {Database.Literal(approval.Id)}
        """);

    protected async Task<string> StoredStateAsync(Approval approval) =>
        (string)(await Database.QueryAsync($"SELECT state FROM approval_requests WHERE id = {Database.Literal(approval.Id)}"))[0][0]!;

    /// <summary>Returns to the schema of the previous release, runs the SQL, and upgrades again.</summary>
    protected async Task UpgradeAfterAsync(string sql)
    {
        var schema = Services.GetRequiredService<ISchema>();
        await schema.RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: false, default);
        await Database.QueryAsync(sql);
        await schema.PrepareAsync(default);
    }

    private async Task UpgradeFromSchemaWithoutFilterColumnsAsync()
    {
        await Database.UseSchemaAsync(59);
        await Services.GetRequiredService<ISchema>().PrepareAsync(default);
    }

    private async Task<Approval> ApplyAsync(Approval before, ApprovalCommand command)
    {
        var entry = CommandSteps.Next(before, await NowAsync(), command);
        (await AppendAsync(entry)).ShouldBeTrue();
        return entry.After;
    }

    private Task<ReadModelResult> CheckAsync() => ReadModel.RunAsync(Services, isCheck: true, _ => { }, (_, _) => { }, default);

    private Task<ReadModelResult> RebuildAllAsync() => ReadModel.RunAsync(Services, isCheck: false, _ => { }, (_, _) => { }, default);
}
