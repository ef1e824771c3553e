using System.Globalization;
using Approvals.Application.Gateway;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Application.Tests.Allowances;

/// <summary>
/// Two nodes carry out random grants, requests, ends and policy changes at once, while time passes and nodes die. The oracle checks every commit. Afterwards, while nothing else
/// happens, it also says for each request who or what decides.
/// </summary>
public sealed class AllowanceHistoryTests
{
    private static readonly int Histories = Rounds.Of(500);

    private static readonly Caller[] Approvers = [Person("ann"), Person("bob")];

    private static readonly Caller[] Requesters = [new(Principal.Service("one"), [], Roles.Requester), new(Principal.Service("two"), [], Roles.Requester)];

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Nothing_is_approved_that_nobody_allowed_and_everything_that_somebody_did()
    {
        var totals = new Totals();
        var first = Rounds.Seed();
        // On threads of the pool, because elsewhere the runner would choose where a call goes on.
        await Task.Run(() => Parallel.For(first, first + Histories, each => Rounds.Run(each, seed => new History(seed).Run(totals))));
        // The histories must reach what they are about.
        Rounds.Run(first, _ =>
        {
            totals.Covered.ShouldBeGreaterThan(Histories / 2);
            totals.Exhausted.ShouldBeGreaterThan(Histories / 100);
            totals.TakenBack.ShouldBeGreaterThan(Histories / 100);
            totals.Orphans.ShouldBeGreaterThan(Histories / 1000);
        });
    }

    private static Caller Person(string name) => new(Principal.User(name), [], Roles.Approver);

    private sealed class Totals
    {
        private int covered;
        private int exhausted;
        private int takenBack;
        private int orphans;

        public int Covered => covered;

        public int Exhausted => exhausted;

        public int TakenBack => takenBack;

        /// <summary>Uses whose approval was not created, because the node died or the allowance ended in between.</summary>
        public int Orphans => orphans;

        public void Add(AllowanceOracle oracle)
        {
            foreach (var one in oracle.Granted)
            {
                Interlocked.Add(ref covered, one.Covered.Count);
                Interlocked.Add(ref exhausted, one.Counted == one.Uses ? 1 : 0);
                Interlocked.Add(ref takenBack, one.IsTakenBack ? 1 : 0);
                Interlocked.Add(ref orphans, one.Counted - one.Covered.Count);
            }
        }
    }

    private sealed class History
    {
        private readonly Random random;
        private readonly Turns turns;
        private readonly SimulatedDatabase database = new();
        private readonly AllowanceOracle oracle;
        private readonly SimulatedNode[] nodes;
        private readonly List<(SimulatedNode Node, Task Call, Func<SimulatedNode, Task>? Repeat)> calls = [];
        private int ids;
        private int keys;

        public History(int seed)
        {
            random = new Random(seed);
            turns = new Turns(random);
            oracle = new AllowanceOracle(database);
            database.Committed = oracle.Note;
            WritePolicy();
            nodes = [Start(), Start()];
        }

        public void Run(Totals totals)
        {
            for (var i = 0; i < 60; i++)
                Act();
            while (turns.Step())
            {
            }

            foreach (var (_, call, _) in calls)
                call.IsCompletedSuccessfully.ShouldBeTrue(call.Exception?.ToString() ?? "a call never ended");
            for (var i = 0; i < 4; i++)
                AskAlone();
            totals.Add(oracle);
        }

        private void Act()
        {
            switch (random.Next(24))
            {
                case < 5:
                    Begin(Ask());
                    break;
                case < 10:
                    Approve();
                    break;
                case 10 when oracle.Granted.Count > 0:
                    var (id, by) = (Any(oracle.Granted).Approval, Any([.. Approvers, .. Requesters]));
                    Begin(node => node.SendAsync(id, new ApprovalCommand.EndAllowance(by)));
                    break;
                case 11:
                    database.Now += TimeSpan.FromMilliseconds(random.Next(400));
                    break;
                case 12 when random.Next(4) == 0:
                    WritePolicy();
                    break;
                case 13 when random.Next(4) == 0:
                    Kill(random.Next(nodes.Length));
                    break;
                default:
                    turns.Step();
                    break;
            }
        }

        /// <summary>A client repeats what it got no answer to, with its key, at the node that is there.</summary>
        private void Kill(int at)
        {
            var dead = nodes[at];
            turns.Kill(dead);
            nodes[at] = Start();
            var lost = calls.Where(one => one.Node == dead && !one.Call.IsCompleted).ToList();
            calls.RemoveAll(lost.Contains);
            foreach (var (_, _, repeat) in lost)
            {
                if (repeat is not null)
                    Begin(repeat);
            }
        }

        private SimulatedNode Start() => new(database, turns, () => new Guid(++ids, 0, 0, new byte[8]), TimeSpan.FromMilliseconds(random.Next(-40, 40)));

        private void Begin(Func<SimulatedNode, Task> call)
        {
            var node = Any(nodes);
            calls.Add((node, call(node), call));
        }

        private Func<SimulatedNode, Task<CommandResult>> Ask()
        {
            var (caller, draft) = (Any(Requesters), Draft());
            var key = random.Next(3) == 0 ? null : KeyOf(random.Next(4) == 0 ? Math.Max(1, keys) : ++keys, draft);
            return node => node.CreateAsync(caller, draft, key);
        }

        /// <summary>The numbers 1 and 1.0 are the same value, and a missing one is none.</summary>
        private CreateApprovalRequest Draft()
        {
            var context = Any(["""{"tool":"write","path":1,"text":"a"}""", """{"path":1.0,"tool":"write"}""", """{"tool":"write","path":1}""", """{"tool":"read","path":1}""", """{"tool":"write"}"""]);
            return new CreateApprovalRequest
            {
                Title = "Run",
                Context = new RawJson(context),
                WorkflowId = random.Next(8) == 0 ? "other" : null,
                Initiator = random.Next(6) == 0 ? "user:ann" : null,
            };
        }

        private void Approve()
        {
            if (database.Store.All().OfType<Approval.Pending>().ToList() is not { Count: > 0 } pending)
                return;
            var (id, by) = (Any(pending).Id, Any(Approvers));
            var allowance = random.Next(5) == 0 ? null : new AllowanceGrant(random.Next(1, 4), random.Next(50, 1_500));
            Begin(node => node.SendAsync(id, new ApprovalCommand.CastVote(by, Verdict.Approve) { Allowance = allowance }));
        }

        private void WritePolicy()
        {
            var document = new PolicyDocument
            {
                Requesters = ["service:*"],
                Approvers = ["user:ann", "user:bob"],
                // Where both must approve, the smaller figures count.
                RequireMinApprovers = random.Next(3) == 0 ? 2 : 1,
                TimeoutMs = TimeoutSpec.Never,
                TimeoutAction = "reject",
                Allowance = new AllowanceSpec(["/tool", "/path"], 3, 1_500),
            };
            database.Policies.Add(new NamedPolicy("tools", database.Policies.Count + 1, document) { UpdatedAt = database.Now, UpdatedBy = Principal.User("op") });
        }

        private void AskAlone()
        {
            if (random.Next(8) == 0)
                database.WithoutRights.Add(Any(Approvers).Self);
            var (caller, draft) = (Any(Requesters), Draft());
            var request = Admission.Of(draft, caller, database.PolicySet, new RequestDefaults()).Request;
            // What only this initiator makes unreachable is refused.
            if (request is null)
                return;
            var expected = oracle.CoveringNow(request);
            var node = Any(nodes);
            node.ReadPolicies();
            var call = node.CreateAsync(caller, draft, null);
            while (turns.Step())
            {
            }

            var decision = (call.Result.Approval.ShouldNotBeNull() as Approval.Decided)?.Decision;
            decision?.Allowance.ShouldBe(expected?.Approval);
            (decision is null).ShouldBe(expected is null, expected is null ? "nobody allowed it" : $"{expected.Approval} allows it");
        }

        private T Any<T>(IReadOnlyList<T> items) => items[random.Next(items.Count)];

        private static IdempotencyKey KeyOf(int number, CreateApprovalRequest draft) =>
            new(number.ToString(CultureInfo.InvariantCulture), $"scope {number}", draft.Context!.Text + draft.WorkflowId + draft.Initiator);
    }
}
