using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Creation;
using Approvals.Application.Tests.Allowances;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;
using static Approvals.Testing.NaiveEvaluator;

namespace Approvals.Application.Tests.Routing;

/// <summary>Runs random policies and contexts through the real preview and create services, and compares the results with a naive evaluator.</summary>
public sealed class RoutingPropertyTests
{
    private const string Refused = "refused";
    private const string Pending = "pending";
    private const string AutoApproved = "approved by rule";
    private const string Allowed = "approved by allowance";

    private static readonly Caller Ci = new(Principal.Service("ci"), [], Roles.Requester);

    private readonly Dictionary<string, int> seen = new(StringComparer.Ordinal);

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Routing_matches_a_naive_evaluator_and_never_weakens_when_data_is_missing()
    {
        var rounds = Rounds.Of(1_000);
        // Without a synchronization context, a call continues only within Turns.Step.
        await Task.Run(() => Rounds.Each(rounds, seed => Check(new Random(seed))));
        foreach (var result in new[] { Refused, Pending, AutoApproved, Allowed, "Rule 0", "Rule 1", "needs another stage", "removal adds a stage" })
            seen.GetValueOrDefault(result).ShouldBeGreaterThan(rounds / 100, $"too few cases of: {result}");
    }

    private void Check(Random random)
    {
        var (generator, usesExists) = (new RandomPolicies(random), random.Next(2) == 0);
        var (policy, context) = (generator.Policy(usesExists), generator.Context());
        var server = new Server(policy, random);

        var (first, id) = Create(server, policy, context, granted: null);
        var reduced = Create(server, policy, generator.WithoutOneMember(context), granted: null).Result;
        if (!usesExists)
        {
            first.Stages.ShouldBeSubsetOf(reduced.Stages);
            if (reduced.Outcome == AutoApproved)
                first.Outcome.ShouldBe(AutoApproved);
            if (reduced.Stages.Count > first.Stages.Count)
                Count("removal adds a stage");
        }

        if (first.Outcome != Pending || Rejections(policy, context).Contains(Answer.Unknown))
            return;
        foreach (var stage in first.Stages)
            server.ApproveWithAllowance(id, stage);
        for (var more = 0; more < 3; more++)
            Create(server, policy, generator.Context(), first.Stages);
    }

    /// <param name="granted">The stages that the approval with the allowance has passed; null if there is no allowance.</param>
    private (Result Result, Guid Id) Create(Server server, JsonObject policy, JsonObject context, IReadOnlyList<string>? granted)
    {
        var (preview, created, id) = server.PreviewAndCreate(context);
        var expected = Expect(policy, context, granted);
        if (!created.IsSameAs(expected) || !preview.IsSameAs(created))
            Assert.Fail($"Expected {expected}, previewed {preview}, created {created}.\n{policy.ToJsonString()}\n{context.ToJsonString()}");
        Count(created.Outcome);
        if (granted is not null && created.Outcome == Pending && created.Stages.Except(granted, StringComparer.Ordinal).Any())
            Count("needs another stage");
        return (created, id);
    }

    private static Result Expect(JsonObject policy, JsonObject context, IReadOnlyList<string>? granted)
    {
        List<string> stages = [.. policy["stages"]!.AsArray().Where(stage => stage!["when"] is not { } when || Evaluate(when, context) != Answer.No).Select(stage => (string)stage!["name"]!)];
        var rejections = Rejections(policy, context);
        if (rejections.IndexOf(Answer.Yes) is >= 0 and var rule)
            return new($"Rule {rule}", stages);
        var mayApprove = !rejections.Contains(Answer.Unknown);
        if (mayApprove && policy["autoApprove"] is { } condition && Evaluate(condition, context) == Answer.Yes)
            return new(AutoApproved, stages);
        if (stages.Count == 0)
            return new(Refused, stages);
        return new(mayApprove && granted is not null && stages.TrueForAll(granted.Contains) ? Allowed : Pending, stages);
    }

    private static List<Answer> Rejections(JsonObject policy, JsonObject context) => [.. (policy["autoReject"]?.AsArray() ?? []).Select(rule => Evaluate(rule!["when"]!, context))];

    private void Count(string result) => seen[result] = seen.GetValueOrDefault(result) + 1;

    /// <param name="Outcome">One of the constants, or the reason of a rejection.</param>
    private sealed record Result(string Outcome, IReadOnlyList<string> Stages)
    {
        public bool IsSameAs(Result other) => Outcome == other.Outcome && Stages.SequenceEqual(other.Stages, StringComparer.Ordinal);

        public override string ToString() => $"{Outcome} [{string.Join(", ", Stages)}]";
    }

    private sealed class Server
    {
        private readonly Turns turns;
        private readonly SimulatedNode node;

        public Server(JsonObject policy, Random random)
        {
            var (document, errors) = PolicyValidator.Validate(policy.Deserialize(DomainJson.Compact.PolicyDocument)!, new RequestDefaults());
            errors.ShouldBeEmpty();
            var database = new SimulatedDatabase();
            database.Policies.Add(new NamedPolicy("random", 1, document!) { UpdatedAt = database.Now, UpdatedBy = Principal.User("root") });
            turns = new Turns(random);
            node = new SimulatedNode(database, turns, Guid.NewGuid, TimeSpan.Zero);
        }

        public (Result Preview, Result Created, Guid Id) PreviewAndCreate(JsonObject context)
        {
            var draft = new CreateApprovalRequest { Title = "Run", Policy = "random", Context = new RawJson(context.ToJsonString()) };
            var (preview, refusal) = Finish(() => node.Previews.PreviewAsync(Ci, draft, default));
            var created = Finish(() => node.CreateAsync(Ci, draft, key: null));
            return (ResultOf(preview, refusal), ResultOf(created.Approval is { } approval ? CreatePreview.Of(approval) : null, created.Refusal), created.Approval?.Id ?? Guid.Empty);
        }

        public void ApproveWithAllowance(Guid id, string stage)
        {
            var vote = new ApprovalCommand.CastVote(new Caller(Principal.User("u" + stage[1..]), [], Roles.Approver), Verdict.Approve) { Allowance = new AllowanceGrant(100, 3_600_000) };
            Finish(() => node.SendAsync(id, vote)).Refusal.ShouldBeNull();
        }

        private static Result ResultOf(CreatePreview? preview, Refusal? refusal) => preview is null
            ? new(refusal?.Detail == Refusal.NoStageApplies.Detail ? Refused : $"{refusal}", [])
            : new(preview.Reason ?? preview.Cause switch { null => Pending, Cause.Auto => AutoApproved, _ => Allowed }, [.. preview.Stages.Select(stage => stage.Name!)]);

        private T Finish<T>(Func<Task<T>> start)
        {
            var call = start();
            while (!call.IsCompleted)
                turns.Step().ShouldBeTrue("the call waits for something other than the database");
            return call.GetAwaiter().GetResult();
        }
    }
}
