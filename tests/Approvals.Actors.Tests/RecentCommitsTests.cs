using Approvals.Actors.Changes;
using Approvals.Actors.Messages;
using Approvals.Application.Changes;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests;

public sealed class RecentCommitsTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;

    private readonly RecentCommits recent = new();
    private readonly Approval created = CommandSteps.Create(Guid.CreateVersion7(), Now).After;
    private readonly ChangeFeed feed;

    public RecentCommitsTests()
    {
        feed = new ChangeFeed(recent: recent);
        feed.Publish(created);
    }

    [Fact]
    public void Commit_of_another_node_removes_the_state()
    {
        feed.Publish(new Change(created.Id, created.Version, null));
        recent.Find(created.Id).ShouldBeSameAs(created);
        feed.Receive(new ApprovalChanged(created.Id, created.Version + 1, IsPending: true));
        recent.Find(created.Id).ShouldBeNull();
    }

    [Fact]
    public void State_that_is_too_large_to_keep_removes_the_earlier_one()
    {
        feed.Publish(CommandSteps.Next(created, Now, Some.Approve(Some.Ann, new string('x', 9_000))).After);
        recent.Find(created.Id).ShouldBeNull();
    }

    [Fact]
    public void Number_of_states_is_bounded_and_no_id_finds_the_state_of_another()
    {
        var states = Enumerable.Range(0, 10_000).Select(_ => created with { Id = Guid.CreateVersion7() }).ToList();
        states.ForEach(feed.Publish);
        var kept = states.Where(state => recent.Find(state.Id) is not null).ToList();
        kept.Count.ShouldBeInRange(1_000, 2_048);
        kept.ShouldAllBe(state => ReferenceEquals(recent.Find(state.Id), state));
    }
}
