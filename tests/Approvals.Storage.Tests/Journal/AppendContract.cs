using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.OutOfOffice;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Journal;

public abstract class AppendContract : JournalContract
{
    [Fact]
    public async Task Append_can_be_loaded_again()
    {
        var created = await CreatedAsync();
        var voted = CommandSteps.Next(created, await NowAsync(), Some.Approve(Some.Ann, "fine"));
        (await AppendAsync(voted)).ShouldBeTrue();
        ShouldBeSame(await LoadAsync(created.Id), voted.After);
        var decided = CommandSteps.Next(voted.After, await NowAsync(), Some.Approve(Some.Bob));
        (await AppendAsync(decided)).ShouldBeTrue();
        ShouldBeSame(await LoadAsync(created.Id), decided.After);
    }

    [Fact]
    public async Task Create_that_delegates_at_once_writes_the_row_of_the_delegator()
    {
        var (id, now) = (Guid.CreateVersion7(), await NowAsync());
        var created = OutOfOfficeDelegation.Delegate(
            id, Decider.Decide(id, null, Some.Create(Some.Request(min: 1)), now), now, person => person == Some.Ann.Self ? Some.Cleo.Self : null);
        (await AppendAsync(JournalEntryFactory.Create(id, null, [created], null))).ShouldBeTrue();
        (await Database.QueryAsync($"SELECT principal, verdict FROM approval_votes WHERE approval_id = {Database.Literal(id)}")).ShouldHaveSingleItem().ShouldBe(["user:ann", "delegated"]);
    }

    [Fact]
    public async Task Load_leaves_out_a_missing_approval()
    {
        var created = await CreatedAsync();
        var loaded = await Journal.LoadAsync([created.Id, Guid.CreateVersion7()], default);
        loaded.Approvals.Keys.ShouldBe([created.Id]);
    }

    [Fact]
    public async Task Append_with_a_stale_version_is_rejected_and_leaves_no_row()
    {
        var created = await CreatedAsync();
        var now = await NowAsync();
        (await AppendAsync(CommandSteps.Next(created, now, Some.Approve(Some.Ann)))).ShouldBeTrue();
        (await AppendAsync(CommandSteps.Next(created, now, Some.Reject(Some.Bob)))).ShouldBeFalse();
        (await Database.CountAsync("approval_audit_log", created.Id)).ShouldBe(2);
        (await Database.CountAsync("approval_votes", created.Id)).ShouldBe(1);
    }

    [Fact]
    public async Task Append_to_a_missing_approval_is_rejected()
    {
        var never = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync()).After;
        (await AppendAsync(CommandSteps.Next(never, await NowAsync(), Some.Approve(Some.Ann)))).ShouldBeFalse();
        (await Database.CountAsync("approval_audit_log", never.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Dry_run_returns_a_decision_and_leaves_no_row()
    {
        var decided = await new DryRun(Journal, TimeProvider.System).RunAsync(Some.Request(min: 1), Some.Ann, default);
        decided.ShouldBeOfType<Approval.Decided>().Decision.Outcome.ShouldBe(Outcome.Approved);
        foreach (var table in new[] { "approval_audit_log", "approval_assignees", "approval_votes", "approval_wakeups", "approval_intents" })
            (await Database.CountAsync(table, decided.Id)).ShouldBe(0, table);
    }

    [Fact]
    public async Task Append_before_its_first_valid_time_is_rejected()
    {
        var created = await CreatedAsync();
        var now = await NowAsync();
        var vote = CommandSteps.Next(created, now, Some.Approve(Some.Ann));
        (await AppendAsync(vote with { NotBefore = now.AddHours(1) })).ShouldBeFalse();
        (await AppendAsync(vote with { NotBefore = now })).ShouldBeTrue();
    }

    [Fact]
    public async Task Append_after_its_last_valid_time_is_rejected()
    {
        var created = await CreatedAsync();
        var now = await NowAsync();
        var vote = CommandSteps.Next(created, now, Some.Approve(Some.Ann));
        (await AppendAsync(vote with { NotAfter = now })).ShouldBeFalse();
        (await AppendAsync(vote with { NotAfter = now.AddHours(1) })).ShouldBeTrue();
    }

    [Fact]
    public async Task Rejected_append_returns_the_reason()
    {
        var created = await CreatedAsync();
        var now = await NowAsync();
        var vote = CommandSteps.Next(created, now, Some.Approve(Some.Ann));
        (await RejectionOfAsync(vote with { NotBefore = now.AddHours(1) })).ShouldBe(Rejection.Time);
        (await RejectionOfAsync(vote with { NotAfter = now })).ShouldBe(Rejection.Time);
        (await RejectionOfAsync(vote)).ShouldBeNull();
        (await RejectionOfAsync(vote)).ShouldBe(Rejection.Version);
        (await RejectionOfAsync(CommandSteps.Check(created))).ShouldBe(Rejection.Version);
        (await RejectionOfAsync(CommandSteps.Create(created.Id, now))).ShouldBe(Rejection.Version);
        var keyed = Some.Create(key: "why");
        (await RejectionOfAsync(CommandSteps.Create(Guid.CreateVersion7(), now, keyed))).ShouldBeNull();
        (await RejectionOfAsync(CommandSteps.Create(Guid.CreateVersion7(), now, keyed))).ShouldBe(Rejection.Key);
        (await RejectionOfAsync(CommandSteps.Create(Guid.CreateVersion7(), now, keyed) with { NotAfter = now })).ShouldBe(Rejection.Time);
        (await RejectionOfAsync(CommandSteps.Create(Guid.CreateVersion7(), now, keyed) with { PolicyChanges = -1 })).ShouldBe(Rejection.Judgement);
        // This one was committed before, so to judge it again would create another.
        (await RejectionOfAsync(CommandSteps.Create(created.Id, now) with { PolicyChanges = -1 })).ShouldBe(Rejection.Version);

        async Task<Rejection?> RejectionOfAsync(JournalEntry entry) => (await Journal.AppendAsync(entry, default)).Rejection;
    }

    [Fact]
    public async Task Create_after_its_last_valid_time_is_rejected()
    {
        var now = await NowAsync();
        var create = CommandSteps.Create(Guid.CreateVersion7(), now) with { NotAfter = now };
        (await AppendAsync(create)).ShouldBeFalse();
        (await LoadAsync(create.Id)).ShouldBeNull();
    }

    [Fact]
    public async Task Create_that_was_judged_by_older_policies_is_rejected_and_leaves_no_row()
    {
        var create = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync()) with { PolicyChanges = 1_000_000 };
        var neighbour = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync());
        (await Task.WhenAll(AppendAsync(create), AppendAsync(neighbour))).ShouldBe([false, true]);
        (await LoadAsync(create.Id)).ShouldBeNull();
        foreach (var table in new[] { "approval_audit_log", "approval_assignees", "approval_wakeups", "approval_intents" })
            (await Database.CountAsync(table, create.Id)).ShouldBe(0, table);
    }

    [Fact]
    public async Task Database_time_has_whole_milliseconds()
    {
        var created = await CreatedAsync();
        var result = await Journal.AppendAsync(CommandSteps.Check(created), default);
        (result.DatabaseTime.Ticks % TimeSpan.TicksPerMillisecond).ShouldBe(0);
        result.DatabaseTime.Offset.ShouldBe(TimeSpan.Zero);
        result.DatabaseTime.ShouldBeGreaterThanOrEqualTo(created.CreatedAt);
    }

    [Fact]
    public async Task Append_to_another_history_of_the_same_length_is_rejected()
    {
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request(min: 2))));
        var lost = CommandSteps.Next(created, await NowAsync(), Some.Approve(Some.Ann));
        var won = CommandSteps.Next(created, await NowAsync(), Some.Approve(Some.Bob));
        (await AppendAsync(won)).ShouldBeTrue();
        lost.After.Version.ShouldBe(won.After.Version);
        (await AppendAsync(CommandSteps.Check(lost.After))).ShouldBeFalse("it is not the state that is there");
        (await AppendAsync(CommandSteps.Next(lost.After, await NowAsync(), Some.Comment(Some.Ann, "after my vote")))).ShouldBeFalse();
        ShouldBeSame(await LoadAsync(created.Id), won.After);
        (await AppendAsync(CommandSteps.Check(won.After))).ShouldBeTrue();
    }

    [Fact]
    public async Task Check_confirms_version_and_time_and_writes_nothing()
    {
        var created = await CreatedAsync();
        (await AppendAsync(CommandSteps.Check(created))).ShouldBeTrue();
        (await AppendAsync(CommandSteps.Check(created) with { NotAfter = await NowAsync() })).ShouldBeFalse();
        (await AppendAsync(CommandSteps.Check(created) with { NotBefore = (await NowAsync()).AddHours(1) })).ShouldBeFalse();
        var voted = CommandSteps.Next(created, await NowAsync(), Some.Approve(Some.Ann));
        (await AppendAsync(voted)).ShouldBeTrue();
        (await AppendAsync(CommandSteps.Check(created))).ShouldBeFalse();
        (await AppendAsync(CommandSteps.Check(voted.After))).ShouldBeTrue();
        (await Database.CountAsync("approval_audit_log", created.Id)).ShouldBe(2);
    }

    [Fact]
    public async Task Create_with_an_existing_id_is_rejected()
    {
        var created = await CreatedAsync();
        (await AppendAsync(CommandSteps.Create(created.Id, await NowAsync()))).ShouldBeFalse();
        ShouldBeSame(await LoadAsync(created.Id), created);
    }

    [Fact]
    public async Task Idempotency_key_creates_one_approval_and_finds_it()
    {
        var first = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(key: "k1"));
        var second = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(key: "k1"));
        (await AppendAsync(first)).ShouldBeTrue();
        (await AppendAsync(second)).ShouldBeFalse();
        (await LoadAsync(second.Id)).ShouldBeNull();
        (await Database.CountAsync("approval_assignees", second.Id)).ShouldBe(0);
        var found = await Journal.FindByKeyAsync(Some.Requester.Self.Text, "k1", default);
        found.ShouldNotBeNull().Id.ShouldBe(first.Id);
        found.BodyHash.ShouldBe("hash-of-k1");
        (await Journal.FindByKeyAsync(Some.Requester.Self.Text, "k2", default)).ShouldBeNull();
        (await Journal.FindByKeyAsync(Principal.User("other").Text, "k1", default)).ShouldBeNull();
    }

    [Fact]
    public async Task Idempotency_key_creates_one_approval_when_it_is_used_concurrently()
    {
        var now = await NowAsync();
        var creates = Enumerable.Range(0, 50).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "burst"))).ToList();
        var taken = await Task.WhenAll(creates.Select(AppendAsync));
        taken.Count(accepted => accepted).ShouldBe(1);
        var winner = creates[Array.IndexOf(taken, true)];
        (await Journal.FindByKeyAsync(Some.Requester.Self.Text, "burst", default)).ShouldNotBeNull().Id.ShouldBe(winner.Id);
    }

    [Fact]
    public async Task Conflict_of_one_append_does_not_affect_the_others()
    {
        var now = await NowAsync();
        var creates = Enumerable.Range(0, 100).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        (await Task.WhenAll(creates.Select(AppendAsync))).ShouldAllBe(accepted => accepted);
        now = await NowAsync();
        (await AppendAsync(CommandSteps.Next(creates[37].After, now, Some.Approve(Some.Bob)))).ShouldBeTrue();
        var votes = await Task.WhenAll(creates.Select(create => AppendAsync(CommandSteps.Next(create.After, now, Some.Approve(Some.Ann)))));
        votes.Select((accepted, i) => (accepted, i)).Where(vote => !vote.accepted).Select(vote => vote.i).ShouldBe([37]);
    }

    [Fact]
    public async Task Append_of_two_entries_for_one_version_accepts_only_one()
    {
        var created = await CreatedAsync();
        var now = await NowAsync();
        var both = await Task.WhenAll(
            AppendAsync(CommandSteps.Next(created, now, Some.Approve(Some.Ann))), AppendAsync(CommandSteps.Next(created, now, Some.Approve(Some.Bob))));
        both.Count(accepted => accepted).ShouldBe(1);
        (await Database.CountAsync("approval_audit_log", created.Id)).ShouldBe(2);
    }

    [Fact]
    public async Task Append_that_cannot_be_written_fails_alone()
    {
        var now = await NowAsync();
        var good = Enumerable.Range(0, 40).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        var poisoned = CommandSteps.Create(Guid.CreateVersion7(), now);
        poisoned = poisoned with { Rows = [poisoned.Rows[0] with { Version = 0 }] };
        var bad = AppendAsync(poisoned);
        (await Task.WhenAll(good.Select(AppendAsync))).ShouldAllBe(accepted => accepted);
        await Should.ThrowAsync<JournalUnavailableException>(bad);
        (await LoadAsync(poisoned.Id)).ShouldBeNull();
        (await Database.CountAsync("approval_assignees", poisoned.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Append_that_is_cancelled_before_the_commit_writes_nothing()
    {
        using var left = new CancellationTokenSource();
        await left.CancelAsync();
        var create = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync());
        await Should.ThrowAsync<OperationCanceledException>(Journal.AppendAsync(create, left.Token));
        (await LoadAsync(create.Id)).ShouldBeNull();
    }

    [Fact]
    public async Task Append_is_not_committed_after_a_settled_read_at_its_last_valid_time()
    {
        var now = await NowAsync();
        var approvals = Enumerable.Range(0, 200).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        await Task.WhenAll(approvals.Select(create => Journal.AppendAsync(create, default)));
        var outcomes = await Task.WhenAll(approvals.Select(async (create, i) =>
        {
            // Of every twenty appends, one is too late and one has more than enough time. The time bounds of the others are close to the time of the
            // read.
            var until = (await NowAsync()).AddMilliseconds(i % 20 == 19 ? 60_000 : (i % 20 * 10) - 10);
            var appending = Journal.AppendAsync(CommandSteps.Next(create.After, now, Some.Approve(Some.Ann)) with { NotAfter = until }, default);
            var read = await Journal.LoadSettledAsync(create.Id, default);
            while (read.DatabaseTime < until && !IsWritten(read))
                read = await Journal.LoadSettledAsync(create.Id, default);
            return ((await appending).Accepted, Seen: IsWritten(read));

            bool IsWritten(LoadResult result) => result.Approvals[create.Id].Version > create.After.Version;
        }));
        outcomes.ShouldAllBe(outcome => outcome.Accepted == outcome.Seen);
        outcomes.ShouldContain(outcome => outcome.Accepted);
        outcomes.ShouldContain(outcome => !outcome.Accepted);
    }
}
