using Approvals.Application.AdminLog;
using Approvals.Application.Cluster;
using Approvals.Application.Holds;
using Approvals.Application.Idempotency;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.Holds;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Restores;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Holds;

/// <summary>The database rejects what was decided with stale freezes, and finds the requests that a lift releases.</summary>
public abstract class FreezeContract : CommandContract
{
    private static readonly ApprovalCommand Wake = new ApprovalCommand.RunDueTimers();

    private static readonly ApprovalRequest Automatic = Some.Request() with { AutoApprove = new Condition { Path = "", Op = "exists" } };

    private static readonly ApprovalRequest HookCall = Automatic with { Context = new RawJson("""{"toolCall":{"name":"Bash"}}""") };

    protected IFreezeStore Store => Services.GetRequiredService<IFreezeStore>();

    protected ICollectedDecisions Collected => Services.GetRequiredService<ICollectedDecisions>();

    private IReadyRequests Ready => Services.GetRequiredService<IReadyRequests>();

    [Fact]
    public async Task Repeated_start_and_lift_are_logged_once_and_a_trial_changes_nothing()
    {
        var now = await NowAsync();
        var planned = TestFreezes.Incident() with { Policies = ["deploy"], From = now.AddDays(1), Until = now.AddDays(2) };
        (await Store.StartAsync(planned, TestFreezes.Call, default)).IsNew.ShouldBeTrue();
        (await Store.StartAsync(planned, TestFreezes.Call, default)).IsNew.ShouldBeFalse();
        await Should.ThrowAsync<AdminTrialException>(() => Store.LiftAsync(planned.Id, TestFreezes.Call with { IsTrial = true }, default));

        var stored = (await Store.LoadAsync(default)).All.ShouldHaveSingleItem();
        stored.Policies.ShouldBe(["deploy"]);
        (stored.From, stored.Until).ShouldBe((planned.From, planned.Until));
        stored.CreatedAt.ShouldBeGreaterThanOrEqualTo(now);

        (await Store.LiftAsync(planned.Id)).ShouldBeTrue();
        (await Store.LiftAsync(planned.Id)).ShouldBeTrue();
        (await Store.LiftAsync(Guid.NewGuid())).ShouldBeFalse();
        (await Store.LoadAsync(default)).All.ShouldBeEmpty();
        var log = await Database.QueryAsync("SELECT type FROM admin_log ORDER BY position");
        log.Select(row => (string)row[0]!).ShouldBe(["freeze.started", "freeze.lifted"]);
    }

    [Fact]
    public async Task Freeze_rejects_only_the_entries_that_depend_on_the_earlier_freezes()
    {
        var id = await AskAsync();
        var vote = await DecideAsync(id, Some.Approve(Some.Ann));
        var create = await DecideAsync(Guid.CreateVersion7(), Some.Create()) with { FreezeChanges = 0 };
        var check = CommandSteps.Check((await LoadAsync(id))!) with { FreezeChanges = 0 };
        var comment = await DecideAsync(await AskAsync(), Some.Comment(Some.Ann, "Looking"));

        await Store.FreezeAllAsync();

        (await AppendAsync(vote)).ShouldBeFalse();
        (await AppendAsync(create)).ShouldBeFalse();
        (await AppendAsync(check)).ShouldBeFalse();
        (await AppendAsync(comment with { Linked = [vote] })).ShouldBeFalse();
        (await AppendAsync(comment)).ShouldBeTrue();
    }

    [Fact]
    public async Task Request_does_not_become_ready_for_a_lifted_freeze()
    {
        var freeze = await Store.FreezeAllAsync();
        var vote = await DecideAsync(await AskAsync(), Some.Approve(Some.Ann));
        await Store.LiftAsync(freeze);

        (await AppendAsync(vote)).ShouldBeFalse();
        (await Database.CountAsync("ready_requests", vote.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Ready_request_is_found_after_each_lift_and_released_by_the_last()
    {
        var first = await Store.FreezeAllAsync();
        var id = await VotedAsync();
        var second = await Store.FreezeAllAsync();
        (await ReleasableAsync()).ShouldBeEmpty();
        (await Ready.ReleasedByAsync(first, filter: null, 10, default)).Total.ShouldBe(0);

        await Store.LiftAsync(first);
        (await ReleasableAsync()).ShouldBe([id]);
        (await Ready.ReleasedByAsync(second, filter: null, 10, default)).Items.ShouldHaveSingleItem().Id.ShouldBe(id);
        (await RunAsync(id, Wake)).ShouldBeOfType<Approval.Pending>();
        (await ReleasableAsync()).ShouldBeEmpty();

        await Store.LiftAsync(second);
        (await ReleasableAsync()).ShouldBe([id]);
        (await RunAsync(id, Wake)).ShouldBeOfType<Approval.Decided>();
        (await Database.CountAsync("ready_requests", id)).ShouldBe(0);
    }

    [Fact]
    public async Task Lift_lists_the_decisions_of_people_first_and_no_finished_hook_call()
    {
        var deployment = await ApprovedAsync(Some.Request(min: 1) with { Concurrency = "production" });
        var automatic = await CreateAsync(Automatic);
        await CreateHookCallsAsync(3);
        var freeze = await Store.FreezeAllAsync();
        var heldCall = await CreateAsync(HookCall);
        var ready = await VotedAsync();

        var all = await Ready.ReleasedByAsync(freeze, filter: null, 10, default);
        var first = await Ready.ReleasedByAsync(freeze, filter: null, 2, default);
        var filtered = await Ready.ReleasedByAsync(freeze, request => request.Id == automatic, 1, default);

        all.Items.Select(item => item.Id).ShouldBe([ready, deployment, heldCall, automatic]);
        first.Items.Select(item => item.Id).ShouldBe([ready, deployment]);
        filtered.Items.ShouldHaveSingleItem().Id.ShouldBe(automatic);
        (all.Total, first.Total, filtered.Total).ShouldBe((4, 4, 1));
    }

    [Fact]
    public async Task Earlier_approvals_leave_room_for_a_request_that_the_lift_approves_automatically()
    {
        for (var count = 0; count < 5; count++)
            await VotedAsync();
        var freeze = await Store.FreezeAllAsync();
        var held = await CreateAsync(Automatic);

        var lifted = await Ready.ReleasedByAsync(freeze, filter: null, 4, default);

        (lifted.Items.Count, lifted.Items[^1].Id, lifted.Total).ShouldBe((4, held, 6));
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Lift_finds_a_deployment_behind_more_hook_calls_than_it_reads()
    {
        await CreateAsync(Automatic);
        var deployment = await VotedAsync();
        var approvedAt = await NowAsync();
        await Eventually.Async(async () => await NowAsync() > approvedAt);
        await CreateHookCallsAsync(LiftedRequests.SearchDepth);
        var freeze = await Store.FreezeAllAsync();

        var lifted = await Ready.ReleasedByAsync(freeze, filter: null, 10, default);

        lifted.Items.ShouldHaveSingleItem("the older automatic approval is beyond the search depth").Id.ShouldBe(deployment);
        lifted.Total.ShouldBe(1);
    }

    [Theory]
    [InlineData(HoldKind.Freeze, "UPDATE freezes SET ends_at = starts_at")]
    [InlineData(HoldKind.StartTime, "UPDATE approval_wakeups SET due_at = (SELECT created_at FROM approval_requests)")]
    public async Task End_of_a_hold_is_found_by_the_release_scan_and_not_by_the_timer_scan(HoldKind kind, string endHold)
    {
        var end = (await NowAsync()).AddHours(1);
        var request = Some.Request(min: 1);
        if (kind == HoldKind.Freeze)
            await Store.StartAsync(TestFreezes.Incident() with { Until = end }, TestFreezes.Call, default);
        else
            request = request with { NotBefore = end };
        var id = (await RunAsync(Guid.CreateVersion7(), Some.Create(request))).Id;
        await RunAsync(id, Some.Approve(Some.Ann));
        var query = new DueTimerQuery
        {
            Shards = Shard.All,
            Horizon = TimeSpan.FromHours(2),
            Others = [],
            Overdue = TimeSpan.Zero,
            From = null,
            Limit = 10,
        };
        (await Services.GetRequiredService<IDueTimerSource>().DueAsync(query, default)).Timers.ShouldBeEmpty();
        (await ReleasableAsync()).ShouldBeEmpty();

        await Database.QueryAsync(endHold);

        (await ReleasableAsync()).ShouldBe([id]);
    }

    [Fact]
    public async Task Earlier_approval_reads_as_frozen_and_does_not_start_with_stale_freezes()
    {
        var id = await VotedAsync();
        var stale = await DecideAsync(id, StartOf("first"));
        var freeze = await Store.FreezeAllAsync();
        var read = await Services.GetRequiredService<IApprovalReader>().FindAsync(id, default);
        StartRules.Judge(read!, StartFacts.LoadedWith(read, read!.Freezes!), await NowAsync()).ShouldBeOfType<StartVerdict.Wait>();
        (await AppendAsync(stale)).ShouldBeFalse();

        await Store.LiftAsync(freeze);
        (await AppendAsync(await DecideAsync(id, StartOf("first")) with { NotAfter = await NowAsync() })).ShouldBeFalse();
        await RunAsync(id, StartOf("second"));
        (await Collected.CollectAsync(id, "first", default)).ShouldBeFalse();
        (await Collected.CollectAsync(id, "second", default)).ShouldBeTrue();
    }

    [Fact]
    public async Task Start_loses_to_a_collection_that_it_has_not_seen()
    {
        var (id, other) = (await VotedAsync(), await VotedAsync());
        var late = await DecideAsync(id, StartOf("late"));
        var unaffected = await DecideAsync(other, StartOf("late"));
        // This claim adds no event, so the version does not show it.
        (await Collected.CollectAsync(id, "early", default)).ShouldBeTrue();

        (await Task.WhenAll(AppendAsync(late), AppendAsync(unaffected))).ShouldBe([false, true]);

        var stored = (await LoadAsync(id)).ShouldBeOfType<Approval.Decided>();
        (stored.CollectedBy, stored.Version).ShouldBe(("early", late.ExpectedVersion));
        var started = (await LoadAsync(other)).ShouldBeOfType<Approval.Decided>();
        (started.CollectedBy, started.CollectedAt, started.Version).ShouldBe(("late", unaffected.Start!.At, unaffected.After.Version));
    }

    [Fact]
    public async Task Start_and_its_repeat_lose_to_a_restore_that_they_have_not_seen()
    {
        var (unused, running) = (await VotedAsync(), await VotedAsync());
        await RunAsync(running, StartOf("run"));
        JournalEntry[] starts = [await DecideAsync(unused, StartOf("run")), await DecideAsync(running, StartOf("run"))];
        var database = Services.GetRequiredService<SqlDatabase>();
        await database.Requests.TransactionAsync(session => new RestoreRows(database.Dialect).StartAsync(session, default), default);

        (await Task.WhenAll(starts.Select(AppendAsync))).ShouldBe([false, false]);
    }

    [Fact]
    public async Task Start_frees_its_key_and_is_the_predecessor_of_the_next_request()
    {
        var related = Services.GetRequiredService<IRelatedRequests>();
        Guid? previous = null;
        for (var round = 0; round < 3; round++)
        {
            var id = await VotedAsync();
            (await Collected.FindOpenAsync("key", id, default)).ShouldBe(id);
            ((await related.FindPredecessorAsync((await LoadAsync(id))!, default))?.Id).ShouldBe(previous);
            await RunAsync(id, StartOf("run"));
            await RunAsync(id, StartOf("run"));
            previous = id;
        }
    }

    [Fact]
    public async Task Request_that_was_ready_before_an_incomplete_restore_cannot_start()
    {
        var freeze = await Store.FreezeAllAsync();
        var earlier = await VotedAsync();
        var database = Services.GetRequiredService<SqlDatabase>();
        await database.Requests.TransactionAsync(session => new RestoreRows(database.Dialect).StartAsync(session, default), default);
        var later = await VotedAsync();
        (await ReleasableAsync()).ShouldBe([earlier]);
        (await Journal.LoadAsync([earlier, later], default)).ReadyBeforeRestore.ShouldBe([earlier]);
        await Store.LiftAsync(freeze);

        (await RunAsync(earlier, Wake)).EffectiveStatusAt(await NowAsync()).ShouldBe(EffectiveStatus.Expired);
        (await RunAsync(later, Wake)).EffectiveStatusAt(await NowAsync()).ShouldBe(EffectiveStatus.Approved);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Rebuild_restores_the_row_of_a_ready_request()
    {
        var freeze = await Store.FreezeAllAsync();
        var id = await VotedAsync();
        await Store.LiftAsync(freeze);
        await Database.QueryAsync("DELETE FROM ready_requests");
        var differences = new List<ReadModelDifference>();

        await ReadModel.RunAsync(Services, isCheck: false, differences.Add, (_, _) => { }, default);

        var (_, tables) = differences.ShouldHaveSingleItem();
        tables.ShouldBe(["ready_requests"]);
        (await ReleasableAsync()).ShouldBe([id]);
    }

    protected static ApprovalCommand.Start StartOf(string run) => new(Some.Requester, run);

    protected async Task<Guid> AskAsync() => (await RunAsync(Guid.CreateVersion7(), Some.Create(Some.Request(min: 1)))).Id;

    protected async Task<Guid> VotedAsync() => (await RunAsync(await AskAsync(), Some.Approve(Some.Ann))).Id;

    private async Task<Guid> CreateAsync(ApprovalRequest request) => (await RunAsync(Guid.CreateVersion7(), Some.Create(request))).Id;

    private async Task<Guid> ApprovedAsync(ApprovalRequest request) =>
        (await RunAsync(await CreateAsync(request), Some.Approve(Some.Ann))).Id;

    private async Task CreateHookCallsAsync(int count)
    {
        var loaded = await Journal.LoadAsync([], default);
        await AppendAllAsync(Enumerable.Range(0, count).Select(_ =>
        {
            var id = Guid.CreateVersion7();
            var result = Decider.Decide(id, null, Some.Create(HookCall), loaded.DatabaseTime, freezes: loaded.Freezes);
            return JournalEntryFactory.Create(id, null, [result], createKey: null);
        }));
    }

    private Task<IReadOnlyList<Guid>> ReleasableAsync() => Ready.ReleasableAsync(Shard.All, Guid.Empty, 10, default);
}
