using Approvals.Application.Audit;
using Approvals.Application.Changes;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Inbox;
using Approvals.Storage.Audit;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Journal;

public abstract class EventLogContract : JournalContract
{
    protected IEventLog EventLog => Services.GetRequiredService<IEventLog>();

    [Fact]
    public async Task Event_log_has_every_row_in_order_of_position()
    {
        (await EventLog.NewestAsync(default)).ShouldBe(0);
        var first = await CreatedAsync();
        var second = await CreatedAsync();
        (await AppendAsync(CommandSteps.Next(first, await NowAsync(), Some.Approve(Some.Ann)))).ShouldBeTrue();
        var page = await EventLog.ReadAsync(0, [], 100, default);
        page.Rows.Select(row => (row.Id, row.Version, row.Type)).ShouldBe([(first.Id, 1, "requested"), (second.Id, 1, "requested"), (first.Id, 2, "vote-cast")]);
        page.Rows.Select(row => row.Position).ShouldBeInOrder();
        (await EventLog.NewestAsync(default)).ShouldBe(page.Rows[^1].Position);
        (await EventLog.ReadAsync(page.Rows[1].Position, [], 100, default)).Rows.ShouldHaveSingleItem().Version.ShouldBe(2);
        (await EventLog.ReadAsync(0, [], 2, default)).Rows.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Event_log_gives_each_event_of_concurrent_commits_once()
    {
        var now = await NowAsync();
        var writing = AppendAllAsync(Enumerable.Range(0, 500).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)));
        var (gaps, received) = (new GapTracker(0), new List<EventNotification>());
        await Eventually.Async(async () =>
        {
            received.AddRange(gaps.Take(await EventLog.ReadAsync(gaps.Seen, gaps.Missing, 100, default)));
            return received.Count >= 500;
        });
        await writing;
        received.Select(row => row.Id).ShouldBeUnique();
        gaps.Position.ShouldBe(received.Max(row => row.Position));
    }

    [Fact]
    public async Task Audit_root_is_made_of_the_newest_hash_of_each_approval_up_to_its_position()
    {
        var approvals = new List<Approval>();
        for (var i = 0; i < 5; i++)
            approvals.Add(await CreatedAsync());
        var position = await EventLog.NewestAsync(default);
        var vote = CommandSteps.Next(approvals[1], await NowAsync(), Some.Approve(Some.Ann));
        (await AppendAsync(vote)).ShouldBeTrue();
        var newest = await EventLog.NewestAsync(default);
        foreach (var pageSize in new[] { 2, 5, 10 })
        {
            var store = new AuditRootStore(Services.GetRequiredService<SqlDatabase>(), TimeProvider.System) { PageSize = pageSize };
            var roots = await store.ComputeAsync([newest, position], _ => { }, default);
            roots[position].ShouldBe((5, RootOf(approvals)));
            roots[newest].ShouldBe((5, RootOf([approvals[0], vote.After, .. approvals[2..]])));
        }
    }

    [Fact]
    public async Task Changed_approvals_and_a_range_of_leaves_are_found_by_their_first_positions()
    {
        var approvals = new List<(Approval Approval, long First)>();
        for (var i = 0; i < 5; i++)
            approvals.Add((await CreatedAsync(), await EventLog.NewestAsync(default)));
        var votes = new List<JournalEntry>();
        foreach (var index in new[] { 3, 1, 2 })
        {
            votes.Add(CommandSteps.Next(approvals[index].Approval, await NowAsync(), Some.Approve(Some.Ann)));
            (await AppendAsync(votes[^1])).ShouldBeTrue();
        }

        var (store, newest) = (new AuditFrontierStore(Services.GetRequiredService<SqlDatabase>()) { PageSize = 2 }, await EventLog.NewestAsync(default));
        var (changed, leaves) = (new List<long>(), new List<string>());
        await store.ReadChangedAsync(approvals[3].First, newest, changed.Add, default);
        await store.ReadLeavesAsync(approvals[0].First, approvals[3].First, newest, leaf => leaves.Add(leaf[^1].Text), default);
        changed.Distinct().ShouldBe([approvals[3].First, approvals[1].First, approvals[2].First]);
        leaves.ShouldBe([votes[1].After.HeadHash, votes[2].After.HeadHash, votes[0].After.HeadHash]);
    }

    [Fact]
    public async Task Only_the_newest_stored_root_keeps_its_frontier()
    {
        var (roots, frontiers) = (Services.GetRequiredService<IAuditRootStore>(), Services.GetRequiredService<IAuditFrontierStore>());
        var (first, second, lost) = (new SignedRoot(1, "first"), new SignedRoot(2, "second"), new SignedRoot(2, "signed by another node"));
        var frontier = new MerkleFrontier([new MerkleBlock(7, 3, HashChain.Genesis)]);
        foreach (var root in new[] { first, second })
        {
            await roots.AddAsync(root, default);
            await frontiers.SaveAsync(root, frontier, default);
        }

        await frontiers.SaveAsync(lost, MerkleFrontier.Empty, default);
        (await frontiers.FindAsync(first, default)).ShouldBeNull();
        (await frontiers.FindAsync(second, default)).ShouldNotBeNull().Blocks.ShouldBe(frontier.Blocks);
        await frontiers.SaveAsync(second, new MerkleFrontier([new MerkleBlock(7, 3, "not a hash")]), default);
        (await frontiers.FindAsync(second, default)).ShouldBeNull();
    }

    private static string RootOf(IEnumerable<Approval> approvals)
    {
        var roots = new MerkleRoots([1]);
        foreach (var approval in approvals)
            roots.Add([(1, approval.HeadHash)]);
        return roots.Complete()[1].Root;
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Chains_are_read_whole_and_in_order_whatever_the_size_of_a_page()
    {
        var approvals = new List<Approval>();
        for (var i = 0; i < 7; i++)
        {
            var vote = CommandSteps.Next(await CreatedAsync(), await NowAsync(), Some.Approve(Some.Ann));
            (await AppendAsync(vote)).ShouldBeTrue();
            approvals.Add(vote.After);
        }

        var expected = approvals.OrderBy(approval => approval.Id)
            .Select(approval => (approval.Id, ((int, string)?)(approval.Version, approval.HeadHash), approval.Version)).ToList();
        foreach (var pageSize in new[] { 1, 3, 100 })
        {
            var reader = new ChainReader(Services.GetRequiredService<SqlDatabase>(), Services.GetRequiredService<IJournalRowReader>()) { PageSize = pageSize };
            var chains = await reader.ReadAsync(default).ToListAsync();
            chains.Select(chain => (chain.ApprovalId, chain.Head, chain.Rows.Count)).ShouldBe(expected);
        }
    }

    [Fact]
    public async Task Export_has_every_row_in_order_of_position_whatever_the_size_of_a_page()
    {
        var first = await CreatedAsync();
        await CreatedAsync();
        var vote = CommandSteps.Next(first, await NowAsync(), Some.Approve(Some.Ann));
        (await AppendAsync(vote)).ShouldBeTrue();
        var expected = (await EventLog.ReadAsync(0, [], 100, default)).Rows.Select(row => (row.Id, row.Position, row.Version)).ToList();
        foreach (var pageSize in new[] { 1, 3, 100 })
        {
            var rows = await new JournalExport(Services.GetRequiredService<SqlDatabase>()) { PageSize = pageSize }.ReadAsync(default).ToListAsync();
            rows.Select(row => (row.ApprovalId, row.Position, row.Row.Version)).ShouldBe(expected);
            rows[^1].Row.ShouldBe(vote.Rows[^1]);
        }
    }

    [Fact]
    public async Task Audience_of_an_approval_is_its_requester_and_everyone_with_an_inbox_row()
    {
        var (asked, open) = (await CreatedAsync(), await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request() with { Stages = [new(null, [new([], 1)])] }))));
        var found = await Services.GetRequiredService<IAudienceReader>().AudiencesAsync([asked.Id, open.Id, Guid.CreateVersion7()], default);
        found.Count.ShouldBe(2);
        found[asked.Id].Requester.ShouldBe(Some.Requester.Self.Text);
        found[asked.Id].Principals.Order().ShouldBe([Some.Ann.Self.Text, Some.Bob.Self.Text]);
        found[open.Id].Principals.ShouldBe([InboxRow.Anyone]);
    }
}
