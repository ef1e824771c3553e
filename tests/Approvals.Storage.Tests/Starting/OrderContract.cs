using Approvals.Application.Holds;
using Approvals.Application.Idempotency;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Starting;

/// <summary>The database rejects what was decided with an outdated concurrency group.</summary>
public abstract class OrderContract : CommandContract
{
    private static readonly ApprovalCommand Report = new ApprovalCommand.ReportResult(Some.Requester, ResultOutcome.Succeeded);

    [Fact]
    public async Task One_of_many_starts_that_saw_the_same_group_is_accepted_and_the_others_claim_nothing()
    {
        var entries = new List<JournalEntry>();
        for (var i = 0; i < 12; i++)
            entries.Add(await DecideAsync(await ApprovedAsync(), StartOf($"run {i}")));

        var accepted = await Task.WhenAll(entries.Select(AppendAsync));

        var winner = entries.Where((_, index) => accepted[index]).ShouldHaveSingleItem();
        foreach (var entry in entries)
        {
            var stored = (await LoadAsync(entry.Id)).ShouldBeOfType<Approval.Decided>();
            stored.Group!.Running.ShouldHaveSingleItem().Id.ShouldBe(winner.Id);
            (stored.CollectedBy is not null).ShouldBe(entry.Id == winner.Id);
        }
    }

    [Fact]
    public async Task Start_whose_claim_fails_leaves_the_group_unchanged()
    {
        var id = await ApprovedAsync();
        var start = await DecideAsync(id, StartOf("new"));
        (await Services.GetRequiredService<ICollectedDecisions>().CollectAsync(id, "other", default)).ShouldBeTrue();

        (await AppendAsync(start)).ShouldBeFalse();

        (await LoadAsync(id))!.Group!.Newest.ShouldBeNull();
    }

    [Fact]
    public async Task Repeat_that_a_newer_start_has_overtaken_is_rejected()
    {
        var (older, newer) = (await ApprovedAsync(), await ApprovedAsync());
        await RunAsync(older, StartOf("a") with { ReportsResult = false });
        var repeat = await DecideAsync(older, StartOf("a"));
        await RunAsync(newer, StartOf("b"));

        (await AppendAsync(repeat)).ShouldBeFalse();
    }

    [Fact]
    public async Task Result_of_an_older_version_frees_the_group_but_not_from_a_resumed_run()
    {
        var id = await ApprovedAsync();
        await RunAsync(id, StartOf("a"));

        (await AppendAsync(await DecideAsync(id, Report) with { Group = null })).ShouldBeTrue();
        (await LoadAsync(id))!.Group!.IsHeld.ShouldBeFalse();

        (await RunAsync(id, StartOf("a"))).Group!.IsHeld.ShouldBeTrue();
        (await RunAsync(id, Report)).Group!.IsHeld.ShouldBeFalse();
    }

    [Fact]
    public async Task Erased_run_keeps_its_place_and_frees_the_group_with_its_result()
    {
        var (older, erased, newer) = (await ApprovedAsync(), await ApprovedAsync(), await ApprovedAsync());
        await RunAsync(erased, StartOf("a"));
        await RunAsync(erased, new ApprovalCommand.Erase(Some.Operator, "Requested"));
        (await LoadAsync(newer))!.Group!.IsHeld.ShouldBeTrue();

        await RunAsync(erased, Report);

        (await LoadAsync(newer))!.Group!.IsHeld.ShouldBeFalse();
        (await LoadAsync(older))!.SupersededBy().ShouldBe(erased);
    }

    [Fact]
    public async Task Lift_does_not_list_a_superseded_approval()
    {
        var (older, started, newer) = (await ApprovedAsync(), await ApprovedAsync(), await ApprovedAsync());
        await RunAsync(started, StartOf("a"));
        var freeze = await Services.GetRequiredService<IFreezeStore>().FreezeAllAsync();

        var lifted = await Services.GetRequiredService<IReadyRequests>().ReleasedByAsync(freeze, filter: null, 10, default);

        lifted.Items.Select(item => item.Id).ShouldBe([started, newer], ignoreOrder: true, $"{older} can no longer start");
        lifted.Total.ShouldBe(2);
    }

    [Fact]
    public async Task Request_without_concurrency_has_no_group()
    {
        var id = await ApprovedAsync(concurrency: null);

        (await RunAsync(id, StartOf("a"))).Group.ShouldBeNull();

        (await Database.QueryAsync("SELECT key FROM start_groups")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Many_requests_with_ever_older_commits_cancel_each_earlier_one_at_most_once()
    {
        var now = await NowAsync();
        var entries = Enumerable.Range(0, 120).Select(EntryOf).ToList();
        (await Task.WhenAll(entries.Select(entry => AppendAsync(entry)))).ShouldAllBe(isAccepted => isAccepted);
        var created = entries.ConvertAll(entry => entry.After);
        var requests = Services.GetRequiredService<ISupersededRequests>();

        // The first request is a rollback, and the last three list the commits of all later requests.
        List<SupersededRequest> expected = [.. created[1..^3].Select(earlier => new SupersededRequest(earlier.Id, created[^1].Id))];
        (await requests.FindAsync(created, default)).ShouldBe(expected, ignoreOrder: true);
        (await requests.FindAsync([created[^1]], default)).ShouldBe(expected, ignoreOrder: true);
        (await requests.FindAsync(created[..2], default)).ShouldBe([expected[0]]);

        JournalEntry EntryOf(int age)
        {
            var commits = Enumerable.Range(age, 3).Select(commit => new SourceCommit($"{commit:x40}", null, now));
            var source = new Source(null, null, [.. commits]);
            var steps = new Reading.ApprovalSteps(Guid.CreateVersion7());
            var request = Some.Request(min: 1) with { Concurrency = "production", Source = source, IsRollback = age == 0 };
            steps.Then(Some.Create(request), now.AddSeconds(age - 200));
            return steps.Entries.Single();
        }
    }

    [Fact]
    public async Task Requests_after_a_clock_correction_replace_those_before_it_and_keep_their_own_order()
    {
        var requests = Services.GetRequiredService<ISupersededRequests>();
        var now = await NowAsync();
        (await requests.FindFutureCreationAsync(default)).ShouldBeNull();
        var ahead = await CreateAsync(now.AddHours(2), orderTimeMs: null);
        (await requests.FindFutureCreationAsync(default)).ShouldBe(ahead.CreatedAt);

        var place = ahead.CreatedAt.ToUnixTimeMilliseconds() + 1;
        var first = await CreateAsync(now.AddSeconds(-1), place);
        var second = await CreateAsync(now, place);

        (await requests.FindAsync([first], default)).ShouldBe([new(ahead.Id, first.Id), new(first.Id, second.Id)], ignoreOrder: true);
        (await requests.FindAsync([second], default)).ShouldBe([new(ahead.Id, second.Id), new(first.Id, second.Id)], ignoreOrder: true);
        (await requests.FindAsync([first, second], default))
            .ShouldBe([new(ahead.Id, second.Id), new(first.Id, second.Id)], ignoreOrder: true);
        (await requests.FindNewerAsync(first, default)).ShouldBe(second.Id);
        (await requests.FindNewerAsync(second, default)).ShouldBeNull();

        async Task<Approval> CreateAsync(DateTimeOffset at, long? orderTimeMs)
        {
            var steps = new Reading.ApprovalSteps(Guid.CreateVersion7());
            steps.Then(Some.Create(Some.Request(min: 1) with { Concurrency = "production", OrderTimeMs = orderTimeMs }), at);
            (await AppendAsync(steps.Entries.Single())).ShouldBeTrue();
            return steps.Now!;
        }
    }

    [Fact]
    public async Task Earlier_requests_are_those_of_the_group_that_can_still_start()
    {
        await PendingAsync();
        await ApprovedAsync();
        await RunAsync(await ApprovedAsync(), StartOf("a"));
        var approved = await ApprovedAsync();
        await RunAsync(await ApprovedAsync(), new ApprovalCommand.Revoke(Some.Operator, "Wrong build"));
        await RunAsync(await PendingAsync(), Some.Reject(Some.Ann));
        await ApprovedAsync("staging");
        var pending = await PendingAsync();
        var own = await PendingAsync();
        await PendingAsync();

        (await EarlierAsync(own)).ShouldBe([pending, approved]);
        (await EarlierAsync(await PendingAsync(concurrency: null))).ShouldBeEmpty();
    }

    [Fact]
    public async Task Superseded_approval_is_listed_and_counted_as_revoked()
    {
        var reader = Services.GetRequiredService<IApprovalReader>();
        var any = new HistoryFilter { Limit = 10 };
        var used = await ApprovedAsync();
        await RunAsync(used, StartOf("a") with { ReportsResult = false });
        var reported = await ApprovedAsync();
        await RunAsync(reported, Report);
        var superseded = await ApprovedAsync();
        var other = await ApprovedAsync("staging");
        var started = await ApprovedAsync();
        var newer = await ApprovedAsync();

        await RunAsync(started, StartOf("b"));

        (await ListAsync(any with { EffectiveStatus = EffectiveStatus.Approved }))
            .ShouldBe([used, reported, other, started, newer], ignoreOrder: true);
        (await ListAsync(any with { EffectiveStatus = EffectiveStatus.Revoked })).ShouldBe([superseded]);
        (await ListAsync(any with { Cause = Cause.Superseded })).ShouldBe([superseded]);
        (await ListAsync(any with { Cause = Cause.Superseded, Status = ApprovalStatus.Cancelled })).ShouldBeEmpty();
        (await reader.StatisticsAsync(new StatisticsFilter(), default)).Revoked.ShouldBe(1);

        async Task<IEnumerable<Guid>> ListAsync(HistoryFilter filter)
        {
            var now = await NowAsync();
            var items = (await reader.HistoryAsync(Some.Operator, filter, default)).Items;
            items.ShouldAllBe(item => filter.EffectiveStatus == null || item.ListedStatusAt(now) == filter.EffectiveStatus);
            return items.Select(item => item.Id);
        }
    }

    [Fact]
    public async Task Lists_order_approvals_with_the_same_place_by_their_creation()
    {
        var place = (await NowAsync()).AddHours(1).ToUnixTimeMilliseconds();
        var ids = new List<Guid>();
        for (var i = 0; i < 3; i++)
            ids.Add((await RunAsync(await PendingAsync(orderTimeMs: place), Some.Approve(Some.Ann))).Id);

        await RunAsync(ids[1], StartOf("a"));

        var filter = new HistoryFilter { EffectiveStatus = EffectiveStatus.Revoked, Limit = 10 };
        var revoked = await Services.GetRequiredService<IApprovalReader>().HistoryAsync(Some.Operator, filter, default);
        revoked.Items.Select(item => item.Id).ShouldBe([ids[0]]);
    }

    [Fact]
    public async Task Run_is_blocking_while_it_holds_a_group_with_a_newer_request()
    {
        var groups = Services.GetRequiredService<IStartGroups>();
        await ApprovedAsync();
        var running = await ApprovedAsync();
        await RunAsync(running, StartOf("a"));
        await RunAsync(await PendingAsync(), Some.Reject(Some.Ann));
        await ApprovedAsync("staging");
        (await groups.FindBlockingRunsAsync(default)).ShouldBeEmpty();

        await ApprovedAsync();
        (await groups.FindBlockingRunsAsync(default)).ShouldHaveSingleItem().Id.ShouldBe(running);

        await RunAsync(running, new ApprovalCommand.ReleaseRun(Some.Ann, running, "It died"));
        (await groups.FindBlockingRunsAsync(default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Requests_since_the_last_start_include_those_that_have_ended()
    {
        var groups = Services.GetRequiredService<IStartGroups>();
        await RunAsync(await PendingAsync(), Some.Reject(Some.Ann));
        await RunAsync(await ApprovedAsync(), StartOf("a"));
        var rejected = (await RunAsync(await PendingAsync(), Some.Reject(Some.Ann))).Id;
        await ApprovedAsync("staging");
        var approved = await ApprovedAsync();
        var own = (await LoadAsync(await ApprovedAsync()))!;
        await ApprovedAsync();

        var found = await groups.FindSinceLastStartAsync(own, (await groups.FindAsync(own, default))!, default);

        found.Select(request => request.Id).ShouldBe([approved, rejected]);
    }

    [Fact]
    public async Task Erasure_removes_the_place_in_the_group()
    {
        var id = await ApprovedAsync();
        (await PlacedKeysAsync()).ShouldBe([GroupKey.Of((await LoadAsync(id))!.Request)]);

        await RunAsync(id, new ApprovalCommand.Erase(Some.Operator, "Requested"));

        (await PlacedKeysAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task Newest_start_that_an_older_version_wrote_breaks_the_tie()
    {
        var place = (await NowAsync()).AddHours(1).ToUnixTimeMilliseconds();
        var ids = new List<Guid>();
        for (var i = 0; i < 3; i++)
            ids.Add((await RunAsync(await PendingAsync(orderTimeMs: place), Some.Approve(Some.Ann))).Id);
        await RunAsync(ids[0], StartOf("a"));

        await Database.QueryAsync($"UPDATE start_groups SET revision = revision + 1, state = replace(state, '{ids[0]}', '{ids[2]}')");

        var filter = new HistoryFilter { Cause = Cause.Superseded, Limit = 10 };
        var superseded = await Services.GetRequiredService<IApprovalReader>().HistoryAsync(Some.Operator, filter, default);
        superseded.Items.Select(item => item.Id).ShouldBe([ids[1]]);
    }

    private async Task<IReadOnlyList<string?>> PlacedKeysAsync()
    {
        var rows = await Database.QueryAsync("SELECT group_key FROM approval_requests WHERE order_at IS NOT NULL ORDER BY id");
        return [.. rows.Select(row => row[0] as string)];
    }

    private async Task<IEnumerable<Guid>> EarlierAsync(Guid id)
    {
        var approval = (await LoadAsync(id))!;
        var runs = await Services.GetRequiredService<IStartGroups>().FindRunsAsync(GroupKey.Of(approval.Request) ?? "", approval, default);
        return runs.Waiting.Select(found => found.Id);
    }

    private static ApprovalCommand.Start StartOf(string run) => new(Some.Requester, run) { ReportsResult = true };

    private async Task<Guid> ApprovedAsync(string? concurrency = "production") =>
        (await RunAsync(await PendingAsync(concurrency), Some.Approve(Some.Ann))).Id;

    /// <summary>Returns only when the database's clock has moved on, so that the next request is newer.</summary>
    private async Task<Guid> PendingAsync(string? concurrency = "production", long? orderTimeMs = null)
    {
        var request = Some.Request(min: 1) with { Concurrency = concurrency, OrderTimeMs = orderTimeMs };
        var created = await RunAsync(Guid.CreateVersion7(), Some.Create(request));
        await Eventually.Async(async () => await NowAsync() > created.CreatedAt);
        return created.Id;
    }
}
