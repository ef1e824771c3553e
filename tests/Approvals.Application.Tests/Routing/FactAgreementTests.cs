using System.Globalization;
using System.Text.Json;
using Approvals.Application.Creation;
using Approvals.Application.Tests.Allowances;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Application.Tests.Routing;

/// <summary>Compares previews, examples and replays with real requests, on random policies that use facts.</summary>
public sealed class FactAgreementTests
{
    private static readonly RequestDefaults Defaults = new();
    private static readonly string[] Zones = ["Europe/Berlin", "America/Los_Angeles", "Asia/Kathmandu", "UTC"];
    private static readonly string[] Users = ["ann", "bob", "eve", "joe"];

    private readonly HashSet<string> seen = new(StringComparer.Ordinal);

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Preview_examples_and_replay_agree_with_real_requests()
    {
        // Without a synchronization context, a call continues only within Turns.Step.
        await Task.Run(() => Rounds.Each(Rounds.Of(300), seed => Check(new Random(seed))));

        seen.ShouldBe(["pending", "approved", "rejected", "votes decide", "replay differs", "replay is equal"], ignoreOrder: true);
    }

    private void Check(Random random)
    {
        var at = new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero).AddMinutes(random.Next(365 * 24 * 60));
        var date = at.AddDays(random.Next(-2, 3)).ToString(random.Next(2) == 0 ? "yyyy-MM-dd" : "O", CultureInfo.InvariantCulture);
        var person = new ExamplePerson(Users[random.Next(2)]) { Groups = random.Next(2) == 0 ? ["leads"] : [] };
        var example = new ExampleSpec("Random")
        {
            At = UtcJsonConverter.Text(at),
            Context = new RawJson($$"""{"date":"{{date}}"}"""),
            Initiator = random.Next(3) == 0 ? null : person,
            Votes = [.. random.GetItems(Users, random.Next(4)).Select(name => new ExamplePerson(name) { Groups = ["dev"] })],
        };
        var policy = PolicyOf(random);
        var draft = PolicyOf(random);

        var past = Create(policy, example, at, random);
        var actual = Create(draft, example, at, random);

        ReplayDifference.Of(past, policy, Defaults, MinimumPolicy.None).ShouldBeNull();
        if (ReplayDifference.NotSimulatedChanges(policy, draft).Contains(FactPointers.InitiatorGroups, StringComparer.Ordinal))
            return;
        var change = ReplayDifference.Of(past, draft, Defaults, MinimumPolicy.None)?.Change;
        change.ShouldBe(ChangeBetween(past, actual));
        seen.Add(change is null ? "replay is equal" : "replay differs");
    }

    /// <returns>The real request before its votes.</returns>
    private Approval Create(PolicyDocument policy, ExampleSpec example, DateTimeOffset at, Random random)
    {
        var database = new SimulatedDatabase { Now = at };
        database.Policies.Add(new NamedPolicy("random", 1, policy) { UpdatedAt = at, UpdatedBy = Principal.User("root") });
        var turns = new Turns(random);
        var node = new SimulatedNode(database, turns, Guid.NewGuid, TimeSpan.Zero);
        var caller = example.Initiator is { } person ? CallerOf(person) : new Caller(Principal.Service("ci"), [], Roles.Requester);
        var sent = new CreateApprovalRequest { Title = "Run", Policy = "random", Context = example.Context };

        var preview = Finish(turns, node.Previews.PreviewAsync(caller, sent, default)).Preview!;
        var created = Finish(turns, node.CreateAsync(caller, sent, key: null)).Approval!;
        foreach (var voter in example.Votes!)
            Finish(turns, node.SendAsync(created.Id, new ApprovalCommand.CastVote(CallerOf(voter!), Verdict.Approve)));

        var status = StatusOf(database.Store.Find(created.Id)!);
        var result = ExampleRunner.ResultOf(policy, example, Defaults);
        preview.Status.ShouldBe(CreatePreview.Of(created).Status);
        string.Join(' ', preview.Stages.Select(stage => stage.Name)).ShouldBe(StagesOf(created));
        (result.Status, string.Join(' ', result.Stages!)).ShouldBe((status, StagesOf(created)));
        seen.Add(status == StatusOf(created) ? status : "votes decide");
        return created;
    }

    private static ReplayChange? ChangeBetween(Approval past, Approval actual) => (StatusOf(past), StatusOf(actual)) switch
    {
        ("pending", "pending") when StagesOf(past) != StagesOf(actual) => ReplayChange.Reroutes,
        var (before, after) when before == after => null,
        (_, "approved") => ReplayChange.Approves,
        (_, "rejected") => ReplayChange.Rejects,
        _ => ReplayChange.Asks,
    };

    private static string StatusOf(Approval approval) =>
        approval is Approval.Decided decided ? decided.Decision.Outcome.ToString().ToLowerInvariant() : "pending";

    private static string StagesOf(Approval approval) => string.Join(' ', approval.Request.Stages.Select(stage => stage.Name));

    private static Caller CallerOf(ExamplePerson person) =>
        new(Principal.User(person.Name!), [.. person.Groups!.Select(group => Principal.Group(group!))], Roles.Requester | Roles.Approver);

    private static PolicyDocument PolicyOf(Random random)
    {
        var stage = new StageSpec("First", [new RuleSpec(["group:dev"], 1)]);
        var draft = new PolicyDocument
        {
            TimeZone = Zones[random.Next(Zones.Length)],
            Stages = [stage, stage with { Name = "Second", When = ConditionOf(random) }],
            AutoApprove = ConditionOf(random),
            AutoReject = random.Next(3) == 0 ? [new AutoRejectSpec(ConditionOf(random), "No")] : null,
        };
        return PolicyValidator.Validate(draft, Defaults).Document.ShouldNotBeNull();
    }

    private static Condition ConditionOf(Random random, int depth = 2) => random.Next(depth == 0 ? 6 : 9) switch
    {
        0 => Leaf(FactPointers.Hour, "ge", random.Next(24)),
        1 => Leaf(FactPointers.Weekday, "in", random.GetItems<string>([.. FactPointers.Weekdays], 4)),
        2 => Leaf(FactPointers.Date, "lt", "2027-07-01"),
        3 => Leaf(FactPointers.InitiatorName, "eq", Users[random.Next(2)]),
        4 => Leaf(FactPointers.InitiatorGroups, "contains", "group:leads"),
        5 => Leaf(null, "le", new { now = $"-PT{random.Next(3) * 12}H" }) with { Path = "/date" },
        6 => new Condition { Not = ConditionOf(random, depth - 1) },
        7 => new Condition { All = [ConditionOf(random, depth - 1), ConditionOf(random, depth - 1)] },
        _ => new Condition { Any = [ConditionOf(random, depth - 1), ConditionOf(random, depth - 1)] },
    };

    private static Condition Leaf(string? fact, string op, object value) =>
        new() { Fact = fact, Op = op, Value = new RawJson(JsonSerializer.Serialize(value)) };

    private static T Finish<T>(Turns turns, Task<T> call)
    {
        while (!call.IsCompleted)
            turns.Step().ShouldBeTrue("the call waits for something other than the database");
        return call.GetAwaiter().GetResult();
    }
}
