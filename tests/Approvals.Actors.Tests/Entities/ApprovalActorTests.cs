using Approvals.Actors.Tests.Support;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Entities;

[Collection(InVirtualTime.Name)]
public sealed class ApprovalActorTests
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly FakeJournal journal;

    public ApprovalActorTests() => journal = new FakeJournal(time);

    [Fact]
    public async Task Vote_is_answered_with_the_committed_state()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created();
        await node.Ask(id, Some.Approve(Some.Ann));
        var result = await node.Ask(id, Some.Approve(Some.Bob));
        result.Approval.ShouldBeOfType<Approval.Decided>().Decision.Outcome.ShouldBe(Outcome.Approved);
        journal.Stored(id)!.Version.ShouldBe(result.Approval!.Version);
    }

    [Fact]
    public async Task Reply_is_sent_only_after_the_commit()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created();
        await TestDispatcher.DrainAsync();
        journal.Hold();
        var vote = node.Ask(id, Some.Approve(Some.Ann));
        await TestDispatcher.ExpectAsync(() => journal.Waiting == 1, because: "the append is not under way");
        vote.IsCompleted.ShouldBeFalse();
        journal.Release();
        (await vote).Changed.ShouldBeTrue();
    }

    [Fact]
    public async Task Notifications_are_committed_with_the_events_that_cause_them()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created(Some.Create(Some.Request(min: 1)));
        journal.Appended.Last().Notifications.ShouldNotBeEmpty("the approvers must be asked");
        await node.Ask(id, Some.Approve(Some.Ann));
        journal.Appended.Last().Notifications.ShouldNotBeEmpty("the decision must be announced");
    }

    [Fact]
    public async Task Commands_that_arrive_during_a_commit_are_decided_together_in_the_next_one()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created(Some.Create(Some.Request(min: 2)));
        journal.Hold();
        var first = node.Ask(id, new ApprovalCommand.AddComment(Some.Requester, "hello"));
        await TestDispatcher.ExpectAsync(() => journal.Waiting == 1, because: "the append is not under way");
        var others = new[] { node.Ask(id, Some.Approve(Some.Ann)), node.Ask(id, Some.Approve(Some.Bob)), node.Ask(id, Some.Approve(Some.Bob)) };
        await TestDispatcher.DrainAsync();
        journal.Release();
        await Task.WhenAll(others.Append(first));
        journal.Appended.Count.ShouldBe(3, "create, the comment, and one for all three votes");
        journal.Stored(id).ShouldBeOfType<Approval.Decided>();
        (await others[2]).Changed.ShouldBeFalse("the repeat changed nothing");
    }

    [Fact]
    public async Task Version_conflict_reloads_the_state_and_decides_the_command_again()
    {
        await using var here = new Node(journal, time);
        await using var there = new Node(journal, time);
        var id = await here.Created();
        await there.Ask(id, Some.Approve(Some.Ann));
        var result = await here.Ask(id, Some.Approve(Some.Bob));
        result.Approval.ShouldBeOfType<Approval.Decided>().Votes.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Repeated_vote_is_checked_against_the_database_before_it_is_answered()
    {
        await using var here = new Node(journal, time);
        await using var there = new Node(journal, time);
        var id = await here.Created();
        await here.Ask(id, Some.Approve(Some.Ann));
        await there.Ask(id, Some.Retract(Some.Ann));
        var again = await here.Ask(id, Some.Approve(Some.Ann));
        again.Changed.ShouldBeTrue("the vote that the stale actor remembered was taken back elsewhere");
        journal.Stored(id)!.VoteOf(Some.Ann.Self).ShouldNotBeNull();
    }

    [Fact]
    public async Task Refusal_is_checked_against_the_database_before_it_is_answered()
    {
        await using var here = new Node(journal, time);
        await using var there = new Node(journal, time);
        var id = await here.Created();
        await here.Ask(id, Some.Approve(Some.Ann));
        await there.Ask(id, Some.Retract(Some.Ann));
        var reject = await here.Ask(id, Some.Reject(Some.Ann));
        reject.Refusal.ShouldBeNull("already-voted is no longer true");
    }

    [Fact]
    public async Task Vote_with_an_unknown_outcome_is_an_error_and_its_repeat_has_no_second_effect()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created();
        journal.LoseNextAnswer = true;
        await Should.ThrowAsync<JournalUnavailableException>(() => node.Ask(id, Some.Approve(Some.Ann)));
        var repeat = await node.Ask(id, Some.Approve(Some.Ann));
        repeat.Changed.ShouldBeFalse();
        journal.Stored(id)!.Version.ShouldBe(2);
    }

    [Fact]
    public async Task Vote_succeeds_without_a_restart_when_the_database_is_back()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created();
        journal.Down = true;
        await Should.ThrowAsync<JournalUnavailableException>(() => node.Ask(id, Some.Approve(Some.Ann)));
        journal.Down = false;
        (await node.Ask(id, Some.Approve(Some.Ann))).Changed.ShouldBeTrue();
    }

    [Fact]
    public async Task Vote_on_an_unknown_approval_is_refused_as_not_found()
    {
        await using var node = new Node(journal, time);
        (await node.Ask(Guid.CreateVersion7(), Some.Approve(Some.Ann))).Refusal!.Code.ShouldBe(RefusalCode.NotFound);
    }

    [Fact]
    public async Task Create_with_a_used_idempotency_key_is_answered_with_the_first_approval()
    {
        await using var node = new Node(journal, time);
        var create = Some.Create(key: "k1");
        var id = await node.Created(create);
        var again = await node.Ask(Guid.CreateVersion7(), create);
        again.Approval!.Id.ShouldBe(id);
        again.Changed.ShouldBeFalse();
        var other = await node.Ask(Guid.CreateVersion7(), create with { Key = create.Key! with { BodyHash = "other" } });
        other.Refusal!.Code.ShouldBe(RefusalCode.IdempotencyKeyReused);
    }

    [Fact]
    public async Task Repeated_create_is_answered_with_the_first_approval_although_the_minimum_policy_is_stricter()
    {
        await using var node = new Node(journal, time);
        var create = (ApprovalCommand.Create)Some.Create(key: "k1");
        var id = await node.Created(create);
        var strict = create with { Minimum = new MinimumPolicy([new MinimumPolicyRule { MinApprovers = 100 }]) };
        var again = await node.Ask(Guid.CreateVersion7(), strict);
        (again.Refusal, again.Approval?.Id, again.Changed).ShouldBe((null, id, false));
        var other = await node.Ask(Guid.CreateVersion7(), strict with { Key = create.Key! with { Text = "k2" } });
        other.Refusal!.Code.ShouldBe(RefusalCode.PolicyViolation);
    }

    [Theory]
    [InlineData(300)]
    [InlineData(-300)]
    public async Task Deadline_follows_the_clock_of_the_database_and_not_of_the_node(int offsetSeconds)
    {
        journal.ClockOffset = TimeSpan.FromSeconds(offsetSeconds);
        await using var node = new Node(journal, time);
        var id = await node.Created(Some.Create(Some.Request(timeoutMs: 60_000)));
        ((Approval.Pending)journal.Stored(id)!).Deadline.ShouldBe(journal.Now.AddMinutes(1));
        time.Advance(TimeSpan.FromSeconds(59));
        (await node.Ask(id, Some.Approve(Some.Ann))).Refusal.ShouldBeNull();
        time.Advance(TimeSpan.FromSeconds(1));
        var late = await node.Ask(id, Some.Approve(Some.Bob));
        late.Refusal!.Code.ShouldBe(RefusalCode.AlreadyDecided);
        journal.Stored(id).ShouldBeOfType<Approval.Decided>().Decision.Cause.ShouldBe(Cause.Timeout);
    }

    [Fact]
    public async Task Vote_that_reaches_the_database_after_the_deadline_finds_the_timeout()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created(Some.Create(Some.Request(min: 1, timeoutMs: 60_000)));
        journal.BeforeNextAppend = () => journal.ClockOffset = TimeSpan.FromMinutes(2);
        var late = await node.Ask(id, Some.Approve(Some.Ann));
        late.Refusal!.Code.ShouldBe(RefusalCode.AlreadyDecided);
        journal.Stored(id).ShouldBeOfType<Approval.Decided>().Decision.Cause.ShouldBe(Cause.Timeout);
    }

    [Fact]
    public async Task Command_is_refused_at_once_when_the_mailbox_of_the_approval_is_full()
    {
        await using var node = new Node(journal, time, new() { MailboxCapacity = 2 });
        var id = await node.Created();
        journal.Hold();
        var running = node.Ask(id, Some.Approve(Some.Ann));
        await TestDispatcher.ExpectAsync(() => journal.Waiting == 1, because: "the append is not under way");
        var waiting = new[] { node.Ask(id, Some.Approve(Some.Bob)), node.Ask(id, Some.Approve(Some.Bob)) };
        await Should.ThrowAsync<JournalOverloadedException>(() => node.Ask(id, Some.Approve(Some.Bob)));
        journal.Release();
        await Task.WhenAll(waiting.Append(running));
    }

    [Fact]
    public async Task Command_is_refused_at_once_above_the_limit_of_the_node_unless_a_deadline_is_due()
    {
        await using var node = new Node(journal, time, new() { MaxInFlight = 1 });
        var id = await node.Created();
        journal.Hold();
        var running = node.Ask(id, Some.Approve(Some.Ann));
        await Should.ThrowAsync<JournalOverloadedException>(() => node.Ask(id, Some.Approve(Some.Bob)));
        var due = node.Ask(id, new ApprovalCommand.RunDueTimers());
        journal.Release();
        await Task.WhenAll(running, due);
        (await node.Ask(id, Some.Approve(Some.Bob))).Changed.ShouldBeTrue();
    }
}
