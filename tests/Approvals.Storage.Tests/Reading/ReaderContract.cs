using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The tests for every <see cref="IApprovalReader"/>. Its lists must be the ones that the rules of the domain give.</summary>
public abstract class ReaderContract(SeededDatabase seeded, ITestOutputHelper output)
{
    private IApprovalReader Reader => seeded.Services.GetRequiredService<IApprovalReader>();

    private IEnumerable<Approval> All => seeded.Approvals;

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Lists_have_exactly_the_approvals_that_a_caller_may_read_or_vote_on()
    {
        var random = RandomApprovals.WithReportedSeed(output);
        for (var i = 0; i < Rounds.Of(120); i++)
        {
            var caller = random.AnyCaller();
            // Short pages for every fifth caller, because a list of 30 pages takes ten times as long.
            var limit = i % 5 == 0 ? 7 : 100;
            await ShouldListPending(caller, AnyPending(mine: i % 2 == 0, sort: (PendingSort)(i % 3)) with { Limit = limit });
            await ShouldListHistory(caller, AnyDecided() with { Limit = limit });
        }
    }

    [Fact]
    public async Task Test_data_has_enough_approvals_for_the_lists()
    {
        All.OfType<Approval.Pending>().Count().ShouldBeGreaterThan(100);
        All.OfType<Approval.Decided>().Count().ShouldBeGreaterThan(50);
        var caller = new Caller(Principal.User("p1@example.com"), [Principal.Group("g1")], Roles.Approver);
        (await Reader.PendingAsync(caller, AnyPending(mine: true) with { Limit = 100 }, default)).Items.Count.ShouldBeGreaterThan(10);
    }

    [Fact]
    public async Task Pending_list_applies_every_filter()
    {
        var filter = AnyPending(mine: false);
        foreach (var caller in Callers())
        {
            await ShouldListPending(caller, filter with { Priority = Priority.High });
            await ShouldListPending(caller, filter with { WorkflowId = "data-export" });
            await ShouldListPending(caller, filter with { Requester = Principal.User("p2@example.com") });
            await ShouldListPending(caller, filter with { Tag = "team:core" });
            await ShouldListPending(caller, filter with { Tag = "odd:key:v", Mine = true });
            await ShouldListPending(caller, filter with { Words = ["de"], Sort = PendingSort.Created });
            await ShouldListPending(caller, filter with { Words = ["de", "roll"], Priority = Priority.Low });
            await ShouldListPending(caller, filter with { Words = ["äpf"] });
            await ShouldListPending(caller, filter with { Words = ["nowhere"] });
        }
    }

    [Fact]
    public async Task History_applies_every_filter()
    {
        var at = All.OfType<Approval.Decided>().Select(approval => approval.Decision.At).Order().ToList();
        foreach (var caller in Callers())
        {
            await ShouldListHistory(caller, AnyDecided() with { Status = ApprovalStatus.Rejected });
            await ShouldListHistory(caller, AnyDecided() with { From = at[at.Count / 3], To = at[at.Count / 2] });
            await ShouldListHistory(caller, AnyDecided() with { Approver = Principal.User("p3@example.com") });
            await ShouldListHistory(caller, AnyDecided() with { Requester = Principal.Service("ci"), Priority = Priority.Normal });
            await ShouldListHistory(caller, AnyDecided() with { WorkflowId = "production-deployment", Tag = "team:payments" });
            await ShouldListHistory(caller, AnyDecided() with { Words = ["data", "pay"] });
            await ShouldListHistory(caller, AnyDecided() with { Words = ["de"], Sort = HistorySort.Oldest });
            await ShouldListHistory(caller, AnyDecided() with { IsAutomatic = true });
            await ShouldListHistory(caller, AnyDecided() with { IsAutomatic = false, Priority = Priority.High });
            await ShouldListHistory(caller, AnyDecided() with { Cause = Cause.Votes, CreatedTo = at[at.Count / 2] });
            await ShouldListHistory(caller, AnyDecided() with { Cause = Cause.Cancel });
            await ShouldListHistory(caller, AnyDecided() with { Sort = HistorySort.Oldest });
            await ShouldListHistory(caller, AnyDecided() with { Sort = HistorySort.Oldest, From = at[at.Count / 3], To = at[at.Count / 2], Status = ApprovalStatus.Approved });
        }
    }

    [Fact]
    public async Task Search_finds_a_word_with_a_hyphen_as_a_whole_and_by_the_part_after_the_hyphen()
    {
        var auditor = new Caller(Principal.User("aud"), [], Roles.Auditor);
        var hyphenated = (await Reader.PendingAsync(auditor, AnyPending(false) with { Words = ["eu-we"] }, default)).Items;
        hyphenated.ShouldAllBe(approval => $"{approval.Request.Title} {approval.Request.Description}".Contains("EU-West"));
        (await Reader.PendingAsync(auditor, AnyPending(false) with { Words = ["west"] }, default)).Items.Select(approval => approval.Id)
            .ShouldBe(hyphenated.Select(approval => approval.Id));
        hyphenated.ShouldNotBeEmpty();
    }

    [Fact]
    public async Task Search_finds_a_short_id_only_for_those_who_may_read_the_approval()
    {
        var auditor = new Caller(Principal.User("aud"), [], Roles.Auditor);
        var stranger = new Caller(Principal.User("stranger"), [], Roles.Requester);
        var pending = All.OfType<Approval.Pending>().First().Id;
        var decided = All.OfType<Approval.Decided>().First().Id;
        var inbox = AnyPending(mine: false) with { Words = [pending.ToString()[^8..]] };
        var history = AnyDecided() with { Words = [decided.ToString()[^12..]] };

        (await Reader.PendingAsync(auditor, inbox, default)).Items.ShouldHaveSingleItem().Id.ShouldBe(pending);
        (await Reader.HistoryAsync(auditor, history, default)).Items.ShouldHaveSingleItem().Id.ShouldBe(decided);
        (await Reader.HistoryAsync(auditor, history with { Only = [pending] }, default)).Items.ShouldBeEmpty();
        (await Reader.PendingAsync(stranger, inbox, default)).Items.ShouldBeEmpty();
        (await Reader.HistoryAsync(stranger, history, default)).Items.ShouldBeEmpty();
    }

    [Fact]
    public async Task Lists_work_for_a_caller_in_hundreds_of_groups()
    {
        var caller = new Caller(
            Principal.User("p1@example.com"), [.. Enumerable.Range(0, 600).Select(i => Principal.Group($"g{i}"))], Roles.Approver);
        await ShouldListPending(caller, AnyPending(mine: true));
        await ShouldListHistory(caller, AnyDecided());
    }

    [Fact]
    public async Task Approval_is_found_by_its_id()
    {
        var scenario = seeded.Scenarios[5];
        var found = await Reader.FindAsync(scenario.Now!.Id, default);
        ApprovalSnapshot.Of(found!).HeadHash.ShouldBe(scenario.Now.HeadHash);
        found!.Request.Title.ShouldBe(scenario.Now.Request.Title);
        (await Reader.FindAsync(Guid.CreateVersion7(), default)).ShouldBeNull();
    }

    [Fact]
    public async Task Audit_trail_is_read_in_order_after_a_version()
    {
        var scenario = seeded.Scenarios.First(scenario => scenario.Rows.Count > 3);
        (await Reader.AuditAsync(scenario.Now!.Id, 0, default)).ShouldBe(scenario.Rows);
        (await Reader.AuditAsync(scenario.Now.Id, 2, default)).ShouldBe(scenario.Rows.Skip(2));
        (await Reader.AuditAsync(Guid.CreateVersion7(), 0, default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Versions_of_existing_approvals_are_returned()
    {
        var wanted = seeded.Scenarios.Take(20).ToDictionary(scenario => scenario.Now!.Id, scenario => scenario.Now!.Version);
        var versions = await Reader.VersionsAsync([.. wanted.Keys, Guid.CreateVersion7()], default);
        versions.OrderBy(pair => pair.Key).ShouldBe(wanted.OrderBy(pair => pair.Key));
        (await Reader.VersionsAsync([], default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Lists_can_be_limited_to_given_ids()
    {
        List<Guid> named = [.. All.Where((_, i) => i % 7 == 0).Take(40).Select(approval => approval.Id), Guid.CreateVersion7()];
        foreach (var caller in Callers())
        {
            foreach (var mine in (bool[])[true, false])
            {
                var filter = AnyPending(mine) with { Limit = 200 };
                var listed = await Reader.PendingAsync(caller, filter with { Only = named }, default);
                listed.Items.Select(approval => approval.Id).ShouldBe(ReferenceLists.Pending(All, caller, filter).Select(approval => approval.Id).Where(named.Contains));
            }

            var past = AnyDecided() with { Limit = 200 };
            var decided = await Reader.HistoryAsync(caller, past with { Only = named }, default);
            decided.Items.Select(approval => approval.Id).ShouldBe(ReferenceLists.History(All, caller, past).Select(approval => approval.Id).Where(named.Contains));
        }

        (await Reader.PendingAsync(Callers().First(), AnyPending(mine: false) with { Only = [Guid.CreateVersion7()] }, default)).Items.ShouldBeEmpty();
    }

    [Fact]
    public async Task Statistics_are_those_of_a_simple_computation_in_memory()
    {
        var created = All.Select(approval => approval.CreatedAt).Order().ToList();
        (DateTimeOffset? From, DateTimeOffset? To)[] spans = [(null, null), (created[100], created[300]), (created[^1].AddDays(1), null)];
        foreach (var (from, to) in spans)
        {
            var expected = ReferenceStatistics.Of(All.Where(approval => !(approval.CreatedAt < from) && !(approval.CreatedAt >= to)).ToList());
            var report = await Reader.StatisticsAsync(new() { From = from, To = to }, default);
            ReferenceStatistics.Text(report).ShouldBe(ReferenceStatistics.Text(expected));
        }
    }

    [Fact]
    public async Task Ping_succeeds_while_the_database_answers() => await Should.NotThrowAsync(() => Reader.PingAsync(default));

    private static PendingFilter AnyPending(bool mine, PendingSort sort = PendingSort.Deadline) => new() { Mine = mine, Sort = sort, Limit = 7 };

    private static HistoryFilter AnyDecided() => new() { Limit = 7 };

    private static IEnumerable<Caller> Callers() =>
    [
        new(Principal.User("p2@example.com"), [Principal.Group("g0"), Principal.Group("g2")], Roles.Approver | Roles.Requester),
        new(Principal.User("aud"), [], Roles.Auditor),
        new(Principal.Service("ci"), [], Roles.Requester),
    ];

    /// <summary>Reads page after page. Together the pages must be the whole list, in order, with each approval once.</summary>
    private async Task ShouldListPending(Caller caller, PendingFilter filter)
    {
        var expected = ReferenceLists.Pending(All, caller, filter);
        var listed = new List<Approval>();
        var page = ApprovalList.Empty;
        do
        {
            page = await Reader.PendingAsync(caller, filter with { After = page.Next }, default);
            page.Items.Count.ShouldBeLessThanOrEqualTo(filter.Limit);
            listed.AddRange(page.Items);
        }
        while (page.Next is not null);

        listed.Select(approval => approval.Id).ShouldBe(expected.Select(approval => approval.Id), $"{caller} {filter}");
        listed.Select(approval => approval.HeadHash).ShouldBe(expected.Select(approval => approval.HeadHash));
    }

    private async Task ShouldListHistory(Caller caller, HistoryFilter filter)
    {
        var expected = ReferenceLists.History(All, caller, filter);
        var listed = new List<Approval>();
        var page = ApprovalList.Empty;
        do
        {
            page = await Reader.HistoryAsync(caller, filter with { After = page.Next }, default);
            page.Items.Count.ShouldBeLessThanOrEqualTo(filter.Limit);
            listed.AddRange(page.Items);
        }
        while (page.Next is not null);

        listed.Select(approval => approval.Id).ShouldBe(expected.Select(approval => approval.Id), $"{caller} {filter}");
    }
}
