using System.Text.Json;
using Approvals.Domain.Audit;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;
using static Approvals.Domain.Tests.Model.AlternativesOracle;

namespace Approvals.Domain.Tests.Model;

/// <summary>
/// Runs random commands under random policies with the fields that only a named policy has, against a brute-force oracle.
/// </summary>
[Trait("Tier", "CI")]
public sealed class AlternativesModelTests
{
    private const string Target = "user:p4";
    private const int Minutes = 600;

    private static readonly Caller[] People =
        [Person("p0", Security), Person("p1", Security, Legal), Person("p2", Legal), Person("p3"), Person("p4")];

    [Fact]
    public void Request_is_approved_exactly_when_each_stage_has_a_complete_set() => Rounds.Run(Rounds.Seed(), seed =>
    {
        var random = new Random(seed);

        var outcomes = Enumerable.Range(0, Rounds.Of(1_500)).Select(_ => Run(random)).ToHashSet(StringComparer.Ordinal);

        outcomes.ShouldBe(
            ["invalid", "pending", "Approved Votes", "Rejected Votes", "Rejected Unreachable", "Rejected Timeout"], ignoreOrder: true);
    });

    private static string Run(Random random)
    {
        var (onlyUsers, escalates) = (random.Next(2) == 0, random.Next(4) == 0);
        List<Step> written = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => RandomStep(random, onlyUsers))];
        List<Step> steps = [.. written.Select(Route).OfType<Step>()];
        var json = JsonOf(written, escalates);
        var request = PolicyJson.Validate(json).Document is { } policy
            ? PolicyJson.Admit(PolicyJson.Named(policy), "{'true':1,'false':2}").Request
            : null;
        if (request is null)
            return "invalid";

        request.Stages.Count.ShouldBe(steps.Count, json);
        var scenario = Given().When(Create(request));
        var deadline = Start.AddMinutes(steps[0].Minutes ?? Minutes);
        for (var move = 0; move < 12 && scenario.Approval is Approval.Pending before; move++)
        {
            scenario.After(TimeSpan.FromMinutes(random.Next(12))).When(RunDueTimers());
            if (scenario.Approval is Approval.Decided { Decision.Cause: Cause.Timeout })
                deadline.ShouldBeLessThanOrEqualTo(scenario.Now, json);
            if (scenario.Approval is Approval.Pending && scenario.Last!.Events.Count == 0)
                scenario.When(RandomCommand(random, mayDelegate: !onlyUsers));
            var after = scenario.Approval!;
            foreach (var opened in steps[(before.Stage + 1)..(after.Stage + 1)].Where(step => step.Minutes is not null))
                deadline = scenario.Now.AddMinutes(opened.Minutes!.Value);
            after.Deadline.ShouldBe(deadline, json);
            (after is Approval.Pending && deadline <= scenario.Now).ShouldBeFalse(json);
            ShouldMatchOracle(steps, before, after, checksReachability: onlyUsers && !escalates, json);
        }

        ShouldReplay(scenario);
        return scenario.Approval is Approval.Decided { Decision: var decision } ? $"{decision.Outcome} {decision.Cause}" : "pending";
    }

    private static void ShouldMatchOracle(List<Step> steps, Approval before, Approval after, bool checksReachability, string json)
    {
        var ballots = after.Votes.Where(vote => vote.Verdict == Verdict.Approve)
            .Select(vote => new Ballot([.. vote.Delegators.Append(vote.By).SelectMany(NamesOf)], vote.Stage) { Own = NamesOf(vote.By) })
            .ToList();
        var stage = before.Stage;
        while (stage < steps.Count && IsMet(steps, stage, ballots, after.Joined.Any() ? Target : null))
            stage++;

        var decision = (after as Approval.Decided)?.Decision;
        (decision?.Outcome == Outcome.Approved).ShouldBe(stage == steps.Count, json);
        after.Stage.ShouldBe(Math.Min(stage, steps.Count - 1), json);
        after.Votes.SelectMany(vote => vote.Delegators.Append(vote.By)).ShouldBeUnique();
        if (!checksReachability)
            return;
        var left = People.Where(person => after.Votes.All(vote => vote.By != person.Self)).Select(person => NamesOf(person.Self)).ToList();
        if (decision?.Cause == Cause.Unreachable)
            CanFinish(steps, stage, ballots, left).ShouldBeFalse("a request that could be approved was rejected: " + json);
        else if (decision is null)
            CanFinish(steps[..(stage + 1)], stage, ballots, left).ShouldBeTrue("a request waits for nobody: " + json);
    }

    private static void ShouldReplay(Scenario scenario)
    {
        var rows = HashChain.Seal("", scenario.Journal, () => "salt");
        var replayed = rows.Select(row => EventCodec.Read(Id, row.Version, row.At, row.Payload!))
            .Aggregate((Approval?)null, Evolver.Evolve);

        ApprovalText.Of(replayed).ShouldBe(ApprovalText.Of(scenario.Approval! with { RecentCommands = [] }));
    }

    private static HashSet<string> NamesOf(Principal user) =>
        [user.Text, .. People.Single(person => person.Self == user).Groups.Select(group => group.Text)];

    private static ApprovalCommand RandomCommand(Random random, bool mayDelegate)
    {
        var (person, other) = (People[random.Next(People.Length)], People[random.Next(People.Length)]);
        return random.Next(12) switch
        {
            0 or 1 => Reject(person),
            2 => Retract(person),
            3 or 4 when mayDelegate => DelegateTo(person, other),
            5 when mayDelegate => RevokeDelegation(person),
            _ => Approve(person),
        };
    }

    private static Step RandomStep(Random random, bool onlyUsers)
    {
        string[] names = [.. People.Select(person => person.Self.Text), .. onlyUsers ? [] : new[] { Security.Text, Legal.Text }];
        string[] conditions = ["always", "always", "always", "true", "false", "missing"];
        var sets = Enumerable.Range(0, random.Next(1, 4)).Select(_ => Enumerable.Range(0, random.Next(1, 3)).Select(_ => Rule()).ToList());
        return new Step([.. sets], random.Next(2) == 0, random.Next(5) == 0, random.Next(3) == 0 ? random.Next(20, 60) : null);

        Need Rule()
        {
            string[] from = [.. random.GetItems(names, random.Next(onlyUsers ? 1 : 0, 4)).Distinct(StringComparer.Ordinal)];
            return new Need(from, from.Length != 1 && random.Next(3) == 0 ? 2 : 1, conditions[random.Next(conditions.Length)]);
        }
    }

    private static string JsonOf(List<Step> steps, bool escalates) => JsonSerializer.Serialize(new
    {
        timeoutMs = Minutes * 60_000,
        requireMinRejections = 2,
        escalation = escalates ? new[] { new EscalationSpec(15 * 60_000, [Target]) } : null,
        stages = steps.Select(step => new
        {
            shareVotes = step.Shares,
            mandatory = step.IsMandatory,
            timeoutMs = step.Minutes * 60_000,
            anyOf = step.Sets.Select(set => set.Select(need => new
            {
                from = need.From,
                min = need.Min,
                when = need.When == "always" ? null : new { path = "/" + need.When, op = "eq", value = 1 },
            })),
        }),
    }, JsonSerializerOptions.Web);
}
