using Approvals.Application.Audit;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Storage.Audit;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Audit;

/// <summary>Verification and rebuilds that read the journal through the <c>akka_journal</c> view.</summary>
public abstract class JournalViewContract : JournalContract
{
    /// <summary>SQL that lets the statements after it modify any column of the journal.</summary>
    protected abstract string WithoutGuards { get; }

    protected IJournalRowReader Reader => Services.GetRequiredService<IJournalRowReader>();

    [Fact]
    public async Task Reader_returns_exactly_the_rows_at_the_requested_positions()
    {
        var now = await NowAsync();
        await AppendAllAsync(Enumerable.Range(0, 700).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)));
        var exported = await Services.GetRequiredService<IJournalExport>().ReadAsync(default).ToListAsync();
        foreach (var step in new[] { 1, 7, 100 })
        {
            var wanted = exported.Where((_, i) => i % step == 0).ToList();
            var rows = await Reader.ReadAsync(wanted.Select(row => row.Position).ToHashSet(), default);
            rows.OrderBy(row => row.Hash, StringComparer.Ordinal).ShouldBe(wanted.Select(row => row.Row).OrderBy(row => row.Hash, StringComparer.Ordinal));
        }
    }

    [Fact]
    public async Task Event_committed_while_a_page_is_read_is_not_a_fault()
    {
        var approval = await CommentedAsync();
        var result = await VerifyAsync(new InterruptedReader(Reader, () => ApplyAsync(approval, Some.Approve(Some.Ann))));
        result.Faults.ShouldBeEmpty();
        result.Rows.ShouldBe(2);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Erasure_committed_while_a_page_is_read_is_not_a_fault()
    {
        var decided = await ApplyAsync(await CommentedAsync(), Some.Cancel());
        var result = await VerifyAsync(new InterruptedReader(Reader, () => EraseAsync(decided)));
        result.Faults.ShouldBeEmpty();
        result.Rows.ShouldBe(decided.Version + 1);
    }

    [Fact]
    public async Task Rebuild_check_skips_an_approval_that_is_erased_while_its_page_is_read()
    {
        var decided = await ApplyAsync(await CommentedAsync(), Some.Cancel());
        await using var services = new ServiceCollection().AddStorage(Database.Options())
            .AddSingleton<IJournalRowReader>(new InterruptedReader(Reader, () => EraseAsync(decided))).BuildServiceProvider();
        (await ReadModel.RunAsync(services, isCheck: true, _ => { }, (_, _) => { }, default)).ShouldBe(new ReadModelResult(1, 0, 1));
    }

    [Fact]
    public async Task Redefined_view_cannot_hide_a_modified_row()
    {
        var approval = await CommentedAsync();
        await TamperAsync(
            """
            CREATE TABLE original AS SELECT * FROM akka_journal;
            DROP VIEW akka_journal;
            CREATE VIEW akka_journal AS SELECT ordering, deleted, persistence_id, sequence_number, 0 AS created, tags, message, identifier, manifest FROM original;
            UPDATE approval_audit_log SET payload = replace(payload, 'hello', 'hallo')
            """);
        (await VerifyAsync()).Faults.ShouldBe([Unreadable(approval, version: 2)]);
    }

    [Fact]
    public async Task Large_gap_in_the_positions_is_not_a_fault()
    {
        await CommentedAsync();
        await TamperAsync($"UPDATE approval_audit_log SET position = {long.MaxValue} WHERE version = 2");
        var result = await VerifyAsync();
        result.Faults.ShouldBeEmpty();
        result.Rows.ShouldBe(2);
    }

    [Fact]
    public async Task Row_that_the_read_journal_cannot_address_is_a_fault_and_its_approval_is_not_rebuilt()
    {
        var approval = await CommentedAsync();
        await TamperAsync("UPDATE approval_audit_log SET position = -1 WHERE version = 2");
        (await VerifyAsync()).Faults.ShouldBe([Unreadable(approval, version: 2)]);

        var differences = new List<ReadModelDifference>();
        await ReadModel.RunAsync(Services, isCheck: false, differences.Add, (_, _) => { }, default);
        differences.ShouldHaveSingleItem().Tables.ShouldBe(["journal (version 2 cannot be read through the akka_journal view)"]);
        ShouldBeSame(await LoadAsync(approval.Id), approval);
    }

    [Fact]
    public async Task Missing_view_is_an_error_and_not_a_fault_of_each_approval()
    {
        await CommentedAsync();
        await TamperAsync("DROP VIEW akka_journal");
        var error = await Should.ThrowAsync<Application.Journal.JournalUnavailableException>(() => VerifyAsync());
        error.Message.ShouldStartWith("Cannot read the akka_journal view: ");
    }

    protected static ChainFault Unreadable(Approval approval, int version) =>
        new(approval.Id, $"Version {version} cannot be read through the akka_journal view. The entry or the view was modified.");

    /// <summary>Stores an approval with two events.</summary>
    protected async Task<Approval> CommentedAsync() => await ApplyAsync(await CreatedAsync(), Some.Comment(Some.Ann, "hello"));

    protected Task TamperAsync(string sql) => Database.QueryAsync(WithoutGuards + sql);

    protected Task<JournalAuditResult> VerifyAsync(IJournalRowReader? reader = null) =>
        new JournalAudit(new ChainReader(Services.GetRequiredService<SqlDatabase>(), reader ?? Reader), Services.GetRequiredService<IAuditRootStore>())
            .VerifyAsync(AuditEvidence.None, (_, _) => { }, default);

    private Task<Approval> EraseAsync(Approval decided) => ApplyAsync(decided, new ApprovalCommand.Erase(Some.Operator, "requested"));

    private async Task<Approval> ApplyAsync(Approval approval, ApprovalCommand command)
    {
        var entry = CommandSteps.Next(approval, await NowAsync(), command);
        (await AppendAsync(entry)).ShouldBeTrue();
        return entry.After;
    }

    /// <summary>Commits a change after the first page is listed and before its rows are read.</summary>
    private sealed class InterruptedReader(IJournalRowReader inner, Func<Task> change) : IJournalRowReader
    {
        private Task? changed;

        public async Task<IReadOnlyList<JournalRow>> ReadAsync(IReadOnlySet<long> positions, CancellationToken cancellationToken)
        {
            if (positions.Count > 0)
                await (changed ??= change());
            return await inner.ReadAsync(positions, cancellationToken);
        }
    }
}
