using System.Globalization;
using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Cluster;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Journal;

/// <summary>The rows that a commit writes beside the state. A commit writes all of them or none.</summary>
public abstract class RowsContract : JournalContract
{
    [Fact]
    public async Task Create_writes_inbox_rows_timers_and_search_words()
    {
        var created = await CreatedAsync();
        (await InboxAsync(created.Id)).ShouldBe(["user:ann open", "user:bob open"]);
        (await Database.CountAsync("approval_wakeups", created.Id)).ShouldBe(1);
        (await Database.CountAsync("approval_search", created.Id)).ShouldBeGreaterThan(0);
    }

    [Fact]
    public async Task Create_that_is_rejected_writes_no_row()
    {
        var now = await NowAsync();
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "once")));
        var refused = CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "once"));
        (await AppendAsync(refused)).ShouldBeFalse();
        foreach (var table in new[] { "approval_audit_log", "approval_assignees", "approval_wakeups", "approval_intents", "approval_search" })
            (await Database.CountAsync(table, refused.Id)).ShouldBe(0, table);
    }

    [Fact]
    public async Task Recent_creates_of_a_requester_are_counted_whether_pending_or_decided()
    {
        var (now, recent) = (await NowAsync(), Services.GetRequiredService<IRecentCreates>());
        var old = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now.AddMinutes(-40)));
        (await AppendAsync(CommandSteps.Next(old, now, Some.Approve(Some.Ann), Some.Approve(Some.Bob)))).ShouldBeTrue();
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now.AddMinutes(-45)));
        (await recent.CountAsync(Some.Requester.Self, TimeSpan.FromMinutes(30), onlyAsked: false, default)).ShouldBe(new RecentCreates(0, null));

        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now.AddMinutes(-15)));
        var decided = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now));
        (await AppendAsync(CommandSteps.Next(decided, now, Some.Approve(Some.Ann), Some.Approve(Some.Bob)))).ShouldBeTrue();
        var found = await recent.CountAsync(Some.Requester.Self, TimeSpan.FromMinutes(30), onlyAsked: false, default);
        found.Count.ShouldBe(2);
        found.Oldest.ShouldNotBeNull().TotalMinutes.ShouldBeInRange(15, 29);
        (await recent.CountAsync(Some.Ann.Self, TimeSpan.FromMinutes(30), onlyAsked: false, default)).Count.ShouldBe(0);

        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { AutoApprove = new Condition { Path = "", Op = "exists" } })));
        (await recent.CountAsync(Some.Requester.Self, TimeSpan.FromMinutes(30), onlyAsked: false, default)).Count.ShouldBe(3);
        (await recent.CountAsync(Some.Requester.Self, TimeSpan.FromMinutes(30), onlyAsked: true, default)).Count.ShouldBe(2);
    }

    [Fact]
    public async Task Age_of_the_oldest_pending_approval_is_known()
    {
        var now = await NowAsync();
        var decided = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now.AddMinutes(-9)));
        (await AppendAsync(CommandSteps.Next(decided, now, Some.Approve(Some.Ann), Some.Approve(Some.Bob)))).ShouldBeTrue();
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now.AddMinutes(-3)));
        await CreatedAsync();
        // Earlier tests may have used the services, which then know that nothing so old is pending.
        var database = Services.GetRequiredService<SqlDatabase>();
        (await new BacklogReader(database, new QueueStarts(database, TimeProvider.System)).WaitingAsync(default)).OldestPending.ShouldBeInRange(TimeSpan.FromMinutes(3), TimeSpan.FromMinutes(8));
    }

    [Fact]
    public async Task Age_of_the_oldest_pending_approval_is_zero_when_none_is_pending() =>
        (await Services.GetRequiredService<IBacklogReader>().WaitingAsync(default)).OldestPending.ShouldBe(TimeSpan.Zero);

    [Fact]
    public async Task Vote_that_is_rejected_writes_no_row()
    {
        var created = await CreatedAsync();
        var intents = await Database.CountAsync("approval_intents", created.Id);
        var late = CommandSteps.Next(created, await NowAsync(), Some.Reject(Some.Ann)) with { NotAfter = created.CreatedAt };
        (await AppendAsync(late)).ShouldBeFalse();
        (await Database.CountAsync("approval_votes", created.Id)).ShouldBe(0);
        (await Database.CountAsync("approval_intents", created.Id)).ShouldBe(intents);
        (await Database.CountAsync("approval_wakeups", created.Id)).ShouldBe(1);
        (await InboxAsync(created.Id)).ShouldBe(["user:ann open", "user:bob open"]);
    }

    [Fact]
    public async Task Vote_row_is_written_per_person_and_deleted_by_a_retraction()
    {
        var created = await CreatedAsync();
        var voted = CommandSteps.Next(created, await NowAsync(), Some.Approve(Some.Ann));
        (await AppendAsync(voted)).ShouldBeTrue();
        (await ColumnAsync("SELECT principal || ' ' || verdict FROM approval_votes WHERE approval_id = ", created.Id)).ShouldBe(["user:ann approve"]);
        (await AppendAsync(CommandSteps.Next(voted.After, await NowAsync(), Some.Retract(Some.Ann)))).ShouldBeTrue();
        (await Database.CountAsync("approval_votes", created.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Decision_closes_every_inbox_row_and_deletes_the_timers()
    {
        var request = Some.Request() with
        {
            TimeoutMs = null,
            Stages = [new Stage("one", [new Rule([Some.Ann.Self], 1)]), new Stage("two", [new Rule([Some.Cleo.Self], 1)])],
        };
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(request)));
        (await InboxAsync(created.Id)).ShouldBe(["user:ann open", "user:cleo closed"]);
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Reject(Some.Ann)))).ShouldBeTrue();
        (await InboxAsync(created.Id)).ShouldBe(["user:ann closed", "user:cleo closed"]);
        (await ColumnAsync("SELECT count(decided_at) FROM approval_assignees WHERE approval_id = ", created.Id)).ShouldBe(["2"]);
        (await Database.CountAsync("approval_wakeups", created.Id)).ShouldBe(0);
        (await ColumnAsync("SELECT status || ' ' || outcome || ' ' || cause FROM approval_requests WHERE id = ", created.Id)).ShouldBe(["rejected rejected votes"]);
    }

    [Fact]
    public async Task Deciding_vote_of_a_group_member_closes_the_inbox_row_of_the_group_and_adds_one_for_the_member()
    {
        var member = Some.Person("dora", Roles.Approver, "security");
        var request = Some.Request() with { Stages = [new Stage("one", [new Rule([Principal.Group("security"), Some.Ann.Self], 1)])] };
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(request)));
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Approve(member)))).ShouldBeTrue();
        (await InboxAsync(created.Id)).ShouldBe(["group:security closed", "user:ann closed", "user:dora closed"]);
        (await ColumnAsync("SELECT count(decided_at) FROM approval_assignees WHERE deadline IS NULL AND approval_id = ", created.Id)).ShouldBe(["3"]);
    }

    [Fact]
    public async Task Timers_are_replaced_as_a_whole()
    {
        var request = Some.Request() with { RemindBeforeMs = [300_000], Escalation = [new EscalationLevel(900_000, [Some.Cleo.Self])] };
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(request)));
        (await TimersAsync(created.Id)).ShouldBe(["0", "1", "2"]);
        // After 16 minutes the escalation has happened. The reminder and the deadline remain.
        var escalated = CommandSteps.Next(created, created.CreatedAt.AddMinutes(16), new ApprovalCommand.RunDueTimers()) with { NotBefore = null };
        (await AppendAsync(escalated)).ShouldBeTrue();
        (await TimersAsync(created.Id)).ShouldBe(["1", "2"]);
    }

    [Fact]
    public async Task Timers_that_become_due_are_found_in_order_of_time()
    {
        var source = Services.GetRequiredService<IDueTimerSource>();
        var now = await NowAsync();
        var later = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request(timeoutMs: 50_000))));
        var soon = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request(timeoutMs: 20_000))));
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request(timeoutMs: 7_200_000))));
        var due = await source.DueAsync(DueTimers.Everywhere(TimeSpan.FromMinutes(10)), default);
        due.Timers.Select(timer => timer.Id).ShouldBe([soon.Id, later.Id]);
        due.Timers[0].DueAt.ShouldBe(now.AddMilliseconds(20_000));
        due.DatabaseTime.ShouldBeGreaterThanOrEqualTo(now);
        (await source.DueAsync(DueTimers.Everywhere(TimeSpan.Zero), default)).Timers.ShouldBeEmpty();
        (await source.DueAsync(DueTimers.Everywhere(TimeSpan.FromMinutes(10)) with { From = now.AddMilliseconds(20_001) }, default)).Timers.ShouldHaveSingleItem().Id.ShouldBe(later.Id);
    }

    [Fact]
    public async Task Pages_of_timers_leave_none_out()
    {
        var source = Services.GetRequiredService<IDueTimerSource>();
        var now = await NowAsync();
        var created = new HashSet<Guid>();
        while (created.Count < 60)
            created.Add((await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request(timeoutMs: 20_000 + created.Count))))).Id);
        var query = DueTimers.Everywhere(TimeSpan.FromMinutes(1)) with { Limit = 2 * Shard.Count };
        var found = new HashSet<Guid>();
        for (DateTimeOffset? from = DateTimeOffset.UnixEpoch; from is not null;)
        {
            var page = await source.DueAsync(query with { From = from }, default);
            page.Timers.Count.ShouldBeLessThanOrEqualTo(query.Limit);
            found.UnionWith(page.Timers.Select(timer => timer.Id));
            from = page.CompleteUntil;
        }

        found.ShouldBe(created, ignoreOrder: true);
    }

    [Fact]
    public async Task Timers_are_found_by_shard_and_only_overdue_ones_in_other_shards()
    {
        var source = Services.GetRequiredService<IDueTimerSource>();
        // The deadline passed an hour ago, so the entry can only be committed without its time bound.
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), (await NowAsync()).AddHours(-1), Some.Create(Some.Request(timeoutMs: 1_000))) with { NotAfter = null });
        var (mine, others) = (DueTimers.In([Shard.Of(created.Id)], TimeSpan.FromMinutes(1)), DueTimers.In([(short)((Shard.Of(created.Id) + 1) % Shard.Count)], TimeSpan.FromMinutes(1)));
        (await source.DueAsync(mine, default)).Timers.ShouldHaveSingleItem().Id.ShouldBe(created.Id);
        (await source.DueAsync(others, default)).Timers.ShouldBeEmpty();
        (await source.DueAsync(DueTimers.In([], TimeSpan.FromMinutes(1)), default)).Timers.ShouldBeEmpty();
        var overdue = others with { Others = [Shard.Of(created.Id)], Overdue = TimeSpan.FromMinutes(30) };
        (await source.DueAsync(overdue, default)).Timers.ShouldHaveSingleItem().Id.ShouldBe(created.Id);
        (await source.DueAsync(overdue with { Overdue = TimeSpan.FromHours(2) }, default)).Timers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Journal_replay_gives_the_stored_state_and_its_hash_chain_is_valid()
    {
        var decided = await DecidedAsync();
        var rows = await JournalAsync(decided.Id);
        Approval? replayed = null;
        foreach (var row in rows)
            replayed = Evolver.Evolve(replayed, EventCodec.Read(decided.Id, row.Version, row.At, row.Payload!));
        var stored = await LoadAsync(decided.Id);
        ShouldBeSame(stored, replayed! with { HeadHash = rows[^1].Hash });
        ChainVerifier.Fault(rows, (stored!.Version, stored.HeadHash)).ShouldBeNull();
    }

    [Fact]
    public async Task Command_ids_are_stored_in_the_state_row_and_not_in_the_journal()
    {
        var created = await CreatedAsync();
        var commandId = Guid.NewGuid();
        var result = Decider.Decide(created.Id, created, Some.Approve(Some.Ann), await NowAsync(), commandId);
        (await AppendAsync(JournalEntryFactory.Create(created.Id, created, [result], null))).ShouldBeTrue();
        var rows = await JournalAsync(created.Id);
        var replayed = rows.Select(row => EventCodec.Read(created.Id, row.Version, row.At, row.Payload!)).Aggregate((Approval?)null, Evolver.Evolve)!;
        var stored = (await LoadAsync(created.Id))!;
        stored.HasApplied(commandId).ShouldBeTrue();
        replayed.HasApplied(commandId).ShouldBeFalse();
        // Everything else is equal. The journal does not contain the ids, because they say nothing about the events.
        ShouldBeSame(stored with { RecentCommands = [] }, replayed with { HeadHash = rows[^1].Hash });
    }

    [Fact]
    public async Task Erasure_deletes_payloads_search_words_and_texts_and_keeps_the_hash_chain_valid()
    {
        var decided = await DecidedAsync();
        var erased = CommandSteps.Next(decided, await NowAsync(), new ApprovalCommand.Erase(Some.Operator, "asked to"));
        erased.ErasedVersions.ShouldNotBeEmpty();
        (await AppendAsync(erased)).ShouldBeTrue();
        var rows = await JournalAsync(decided.Id);
        rows.Where(row => erased.ErasedVersions.Contains(row.Version)).ShouldAllBe(row => row.Payload == null);
        ChainVerifier.Fault(rows, (erased.After.Version, erased.After.HeadHash)).ShouldBeNull();
        (await Database.CountAsync("approval_search", decided.Id)).ShouldBe(0);
        (await ColumnAsync("SELECT title FROM approval_requests WHERE id = ", decided.Id)).ShouldBe([Eraser.Placeholder]);
        ShouldBeSame(await LoadAsync(decided.Id), erased.After);
    }

    [Fact]
    public async Task Erasure_deletes_the_texts_of_people_from_every_table()
    {
        var request = Some.Request() with { Title = "Zebra title", Description = "Zebra description", Context = new("""{"animal":"zebra"}""") };
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(request)));
        var longRemark = new string('x', Remarks.MaxSizeInState) + " zebra";
        var voted = CommandSteps.Next(
            created, await NowAsync(), Some.Comment(Some.Ann, "zebra comment"), Some.Approve(Some.Ann, longRemark), new ApprovalCommand.Delegate(Some.Bob, Some.Cleo.Self, "zebra delegation"));
        (await AppendAsync(voted)).ShouldBeTrue();
        var decided = CommandSteps.Next(voted.After, await NowAsync(), new ApprovalCommand.Override(Some.Operator, Outcome.Rejected, "zebra reason"));
        (await AppendAsync(decided)).ShouldBeTrue();
        (await Database.AllValuesAsync()).ShouldContain("zebra", Case.Insensitive);
        (await AppendAsync(CommandSteps.Next(decided.After, await NowAsync(), new ApprovalCommand.Erase(Some.Operator, "asked to")))).ShouldBeTrue();
        (await Database.AllValuesAsync()).Split('\n').Where(line => line.Contains("zebra", StringComparison.OrdinalIgnoreCase)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("DELETE FROM approval_audit_log")]
    [InlineData("UPDATE approval_audit_log SET payload = NULL")]
    [InlineData("UPDATE approval_audit_log SET record = '{}'")]
    [InlineData("UPDATE approval_audit_log SET hash = 'x', payload = NULL")]
    public async Task Audit_log_is_append_only(string tampering)
    {
        var decided = await DecidedAsync();
        var before = await JournalAsync(decided.Id);
        await Should.ThrowAsync<System.Data.Common.DbException>(Database.QueryAsync(tampering));
        (await JournalAsync(decided.Id)).ShouldBe(before);
    }

    private async Task<Approval> DecidedAsync()
    {
        var created = await CreatedAsync();
        var voted = CommandSteps.Next(created, await NowAsync(), Some.Comment(Some.Ann, "looks good"), Some.Approve(Some.Ann, "ok"));
        (await AppendAsync(voted)).ShouldBeTrue();
        var decided = CommandSteps.Next(voted.After, await NowAsync(), Some.Approve(Some.Bob));
        (await AppendAsync(decided)).ShouldBeTrue();
        return decided.After.ShouldBeOfType<Approval.Decided>();
    }

    private Task<IReadOnlyList<string>> InboxAsync(Guid id) =>
        ColumnAsync("SELECT principal || CASE WHEN open THEN ' open' ELSE ' closed' END FROM approval_assignees WHERE approval_id = ", id);

    private Task<IReadOnlyList<string>> TimersAsync(Guid id) => ColumnAsync("SELECT kind FROM approval_wakeups WHERE approval_id = ", id);

    private async Task<IReadOnlyList<string>> ColumnAsync(string sql, Guid id) =>
        [.. (await Database.QueryAsync(sql + Database.Literal(id) + " ORDER BY 1")).Select(row => Convert.ToString(row[0], CultureInfo.InvariantCulture)!)];

    private async Task<IReadOnlyList<JournalRow>> JournalAsync(Guid id)
    {
        var rows = await Database.QueryAsync(
            $"SELECT version, type, at, payload, record, prev_hash, hash, idempotency_key FROM approval_audit_log WHERE approval_id = {Database.Literal(id)} ORDER BY version");
        return [.. rows.Select(row => new JournalRow
        {
            Version = Convert.ToInt32(row[0], CultureInfo.InvariantCulture),
            Type = (string)row[1]!,
            At = TimeOf(row[2]!),
            Payload = (string?)row[3],
            Record = (string)row[4]!,
            PrevHash = (string)row[5]!,
            Hash = (string)row[6]!,
            IdempotencyKey = (string?)row[7],
        })];
    }

    private static DateTimeOffset TimeOf(object value) => value is long milliseconds
        ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
        : new DateTimeOffset((DateTime)value);
}
