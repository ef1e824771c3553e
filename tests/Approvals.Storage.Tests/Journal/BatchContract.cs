using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Storage.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Journal;

/// <summary>One batch with every kind of entry. The tests call the writer itself, because the committer decides what comes into one batch.</summary>
public abstract class BatchContract : JournalContract
{
    private static readonly string[] TablesOfApproval =
        ["approval_audit_log", "approval_assignees", "approval_votes", "approval_wakeups", "approval_intents", "approval_search"];

    private static readonly EscalationLevel Escalation = new(900_000, [Some.Cleo.Self]);

    [Fact]
    public async Task Batch_accepts_or_rejects_each_entry_separately()
    {
        var now = await NowAsync();
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "used")));
        List<(string Name, PendingEntry Pending, string Table, int Rows)> accepted = [];
        List<(string Name, PendingEntry Pending, Rejection Reason, string Rows)> rejected = [];
        foreach (var (name, earlier, next, table, rows) in Kinds())
        {
            accepted.Add((name, Pending(next(await BeforeAsync(earlier))), table, rows));
            var stale = await BeforeAsync(earlier);
            var entry = next(stale);
            (await AppendAsync(CommandSteps.Next(stale, now, Some.Comment(Some.Ann, "meanwhile")))).ShouldBeTrue();
            rejected.Add((name, Pending(entry), Rejection.Version, await RowsOfAsync(stale.Id)));
        }

        accepted.Add(("create", Pending(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "unused"))), "approval_assignees", 2));
        foreach (var (reason, create) in new[]
        {
            (Rejection.Key, CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "used"))),
            (Rejection.Time, CommandSteps.Create(Guid.CreateVersion7(), now) with { NotAfter = now }),
        })
            rejected.Add(("create", Pending(create), reason, await RowsOfAsync(create.Id)));

        await using (var writer = NewWriter())
            await writer.CommitAsync([.. rejected.Zip(accepted).SelectMany(pair => new[] { pair.First.Pending, pair.Second.Pending }), .. rejected.Skip(accepted.Count).Select(one => one.Pending)]);

        foreach (var (name, pending, table, rows) in accepted)
        {
            (await pending.Outcome).Rejection.ShouldBeNull(name);
            ShouldBeSame(await LoadAsync(pending.Entry.Id), pending.Entry.After);
            (await Database.CountAsync(table, pending.Entry.Id)).ShouldBe(rows, $"{name}: {table}");
        }

        foreach (var (name, pending, reason, rows) in rejected)
        {
            (await pending.Outcome).Rejection.ShouldBe(reason, name);
            (await RowsOfAsync(pending.Entry.Id)).ShouldBe(rows, name);
        }

        async Task<Approval> BeforeAsync(ApprovalCommand[] earlier)
        {
            var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { Escalation = [Escalation] })));
            if (earlier.Length == 0)
                return created;
            var before = CommandSteps.Next(created, now, earlier);
            (await AppendAsync(before)).ShouldBeTrue();
            return before.After;
        }

        // Each kind with the commands before it, and the number of rows in a table that this kind changes.
        (string Name, ApprovalCommand[] Earlier, Func<Approval, JournalEntry> Next, string Table, int Rows)[] Kinds() =>
        [
            ("check", [], CommandSteps.Check, "approval_audit_log", 1),
            ("vote", [], After(Some.Approve(Some.Ann)), "approval_votes", 1),
            ("decision", [Some.Approve(Some.Ann)], After(Some.Approve(Some.Bob)), "approval_wakeups", 0),
            ("retraction", [Some.Approve(Some.Ann)], After(Some.Retract(Some.Ann)), "approval_votes", 0),
            ("delegation", [], After(new ApprovalCommand.Delegate(Some.Bob, Some.Cleo.Self, "away")), "approval_assignees", 3),
            ("escalation", [], before => CommandSteps.Next(before, now.AddMinutes(16), new ApprovalCommand.RunDueTimers()) with { NotBefore = null }, "approval_wakeups", 1),
            ("erasure", [Some.Cancel()], After(new ApprovalCommand.Erase(Some.Operator, "asked to")), "approval_search", 0),
        ];

        Func<Approval, JournalEntry> After(ApprovalCommand command) => before => CommandSteps.Next(before, now, command);
    }

    private protected abstract IBatchWriter NewWriter();

    private static PendingEntry Pending(JournalEntry entry) => new(entry, CancellationToken.None);

    /// <summary>Every value of an approval in every table.</summary>
    private async Task<string> RowsOfAsync(Guid id)
    {
        var rows = new List<string>();
        foreach (var (table, column) in TablesOfApproval.Select(table => (table, "approval_id")).Prepend(("approval_requests", "id")))
        {
            foreach (var row in await Database.QueryAsync($"SELECT * FROM {table} WHERE {column} = {Database.Literal(id)}"))
                rows.Add($"{table}: {string.Join(" | ", row.Select(value => value is string[] texts ? string.Join(',', texts) : $"{value}"))}");
        }

        return string.Join('\n', rows.Order(StringComparer.Ordinal));
    }
}
