using Approvals.Actors.Tests.Support;
using Approvals.Application.Changes;
using Approvals.Application.Gateway;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;

namespace Approvals.Actors.Tests.Entities;

/// <summary>The deciding vote and the timeout arrive on two nodes while the clocks of both nodes and of the database pass the deadline.</summary>
public sealed class LastVoteTests(ITestOutputHelper output)
{
    private const int GroupSize = 200;
    private const int MaxInFlight = 150;
    private const long TimeoutMs = 60_000;
    private static readonly TimeSpan Step = TimeSpan.FromMicroseconds(250);

    [Fact]
    [Trait("Tier", "CI")]
    public Task Race_of_the_last_vote_and_the_timeout_has_one_decision_that_every_caller_receives() => Rounds.RunAsync(async seed =>
    {
        var rounds = Rounds.Of(600);
        output.WriteLine($"seed {seed}, {rounds} rounds");
        var random = new Random(seed);
        int byVote = 0, byTimeout = 0, rejected = 0;
        for (var done = 0; done < rounds; done += GroupSize)
        {
            await using var race = new Race(random);
            await race.CreateAsync(GroupSize);
            await race.RunAsync();
            foreach (var id in race.Ids)
            {
                var decision = await race.AgreedDecisionAsync(id);
                if (decision.Cause == Cause.Votes)
                    byVote++;
                else
                    byTimeout++;
            }

            rejected += race.Rejected;
        }

        output.WriteLine($"{byVote} by vote, {byTimeout} by timeout, {rejected} appends refused by the journal");
        byVote.ShouldBeGreaterThan(rounds / 20, "a race that one side always wins proves nothing");
        byTimeout.ShouldBeGreaterThan(rounds / 20, "a race that one side always wins proves nothing");
        rejected.ShouldBeGreaterThan(0);
    });

    /// <summary>Two nodes with one journal. Each node and the database have their own clock.</summary>
    private sealed class Race : IAsyncDisposable
    {
        private static readonly DateTimeOffset Start = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

        private readonly FakeTimeProvider[] clocks = [new(Start), new(Start), new(Start)];
        private readonly FakeJournal journal;
        private readonly Node[] nodes;
        private readonly Random random;
        private readonly Dictionary<Guid, Observed> observed = [];

        public Race(Random random)
        {
            this.random = random;
            journal = new FakeJournal(clocks[0]);
            nodes = [new Node(journal, clocks[1]), new Node(journal, clocks[2])];
        }

        public IReadOnlyCollection<Guid> Ids => observed.Keys;

        public int Rejected => journal.Appended.Count - journal.Accepted;

        public async Task CreateAsync(int count)
        {
            var request = Some.Request(min: 1, timeoutMs: TimeoutMs, action: TimeoutAction.Approve);
            for (var i = 0; i < count; i++)
            {
                var id = await nodes[i % 2].Created(Some.Create(request));
                // The other node loads the approval too, so that both nodes decide from memory.
                await nodes[(i + 1) % 2].Ask(id, new ApprovalCommand.RunDueTimers());
                observed[id] = new Observed([nodes[0].Feed.Subscribe(id), nodes[1].Feed.Subscribe(id)]);
            }
        }

        /// <summary>Sends all commands in random order, while the clocks go from 1 ms before the deadline to 1 ms after it.</summary>
        public async Task RunAsync()
        {
            foreach (var clock in clocks)
                clock.SetUtcNow(Start.AddMilliseconds(TimeoutMs) - TimeSpan.FromMilliseconds(1));
            var commands = new List<(Guid Id, int Node, ApprovalCommand Command)>();
            foreach (var id in observed.Keys)
            {
                commands.Add((id, random.Next(2), Some.Reject(Some.Ann)));
                commands.Add((id, 0, new ApprovalCommand.RunDueTimers()));
                commands.Add((id, 1, new ApprovalCommand.RunDueTimers()));
            }

            var order = commands.ToArray();
            random.Shuffle(order);
            // Eight steps for each clock, at random places among the commands.
            var steps = Enumerable.Range(0, 8 * clocks.Length).Select(i => clocks[i % clocks.Length]).ToArray();
            random.Shuffle(steps);
            var asked = new List<Task<CommandResult>>();
            for (var i = 0; i < order.Length; i++)
            {
                if (i % (order.Length / steps.Length) == 0 && i / (order.Length / steps.Length) is var at && at < steps.Length)
                    steps[at].Advance(Step);
                var (id, node, command) = order[i];
                var answer = nodes[node].Ask(id, command);
                asked.Add(answer);
                if (command is ApprovalCommand.CastVote)
                    observed[id].Vote = answer;
                else
                    observed[id].TimerReplies.Add(answer);
                if (i % 8 == 0)
                    await Task.Yield();
                // On a busy machine, the clocks would otherwise pass the deadline before the nodes have started.
                if (i >= MaxInFlight)
                    await asked[i - MaxInFlight];
            }

            await Task.WhenAll(asked);
        }

        /// <summary>Checks that every answer and every published change agrees with the stored decision, and returns the decision.</summary>
        public async Task<Decision> AgreedDecisionAsync(Guid id)
        {
            var rows = journal.Rows(id);
            ChainVerifier.Fault(rows).ShouldBeNull();
            rows.Count(row => row.Type == "decided").ShouldBe(1);
            var decision = journal.Stored(id).ShouldBeOfType<Approval.Decided>().Decision;
            var deadline = Start.AddMilliseconds(TimeoutMs);
            var vote = await observed[id].Vote!;
            if (decision.Cause == Cause.Votes)
            {
                decision.At.ShouldBeLessThan(deadline);
                vote.Refusal.ShouldBeNull();
            }
            else
            {
                decision.Cause.ShouldBe(Cause.Timeout);
                decision.At.ShouldBeGreaterThanOrEqualTo(deadline);
                vote.Refusal!.Code.ShouldBe(RefusalCode.AlreadyDecided);
            }

            ShouldHave(vote.Approval, decision);
            foreach (var timerReply in observed[id].TimerReplies)
            {
                if ((await timerReply).Approval is Approval.Decided decided)
                    ShouldHave(decided, decision);
            }

            foreach (var node in nodes)
                ShouldHave((await node.Ask(id, Some.Comment(Some.Ann, "late"))).Approval, decision);
            var changes = observed[id].Subscriptions.Select(subscription => subscription.NextAsync(CancellationToken.None)).Where(next => next.IsCompletedSuccessfully).ToList();
            changes.ShouldNotBeEmpty();
            foreach (var next in changes)
                ShouldHave((await next).Decided, decision);
            return decision;
        }

        public async ValueTask DisposeAsync()
        {
            foreach (var subscription in observed.Values.SelectMany(one => one.Subscriptions))
                subscription.Dispose();
            foreach (var node in nodes)
                await node.DisposeAsync();
        }

        private static void ShouldHave(Approval? approval, Decision decision)
        {
            var found = approval.ShouldBeOfType<Approval.Decided>().Decision;
            (found.Outcome, found.Cause, found.At).ShouldBe((decision.Outcome, decision.Cause, decision.At));
        }
    }

    private sealed record Observed(IChangeSubscription[] Subscriptions)
    {
        public Task<CommandResult>? Vote { get; set; }

        public List<Task<CommandResult>> TimerReplies { get; } = [];
    }
}
