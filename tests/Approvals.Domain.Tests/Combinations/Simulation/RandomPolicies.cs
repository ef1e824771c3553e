using System.Globalization;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>Generates valid policies. Every condition compares the request's amount with a number, or tests for a lead.</summary>
internal static class RandomPolicies
{
    private const long Minute = 60_000;

    private static readonly string[] Approvers = [.. Cast.Names.Concat(Cast.Groups).Concat(Cast.Groups).Select(name => name.Text)];

    private static readonly Condition IsLead = new() { Fact = FactPointers.InitiatorGroups, Op = "contains", Value = new("\"leads\"") };

    public static PolicyDocument Next(Random random)
    {
        while (true)
        {
            if (PolicyValidator.Validate(Draft(random), new RequestDefaults()).Document is { } valid)
                return valid;
        }
    }

    private static PolicyDocument Draft(Random random) => new()
    {
        Stages = [.. Enumerable.Range(0, random.Pick([1, 1, 2, 2, 2, 3])).Select(_ => StageOf(random))],
        RequireMinRejections = random.Pick([1, 2]),
        AllowSelfApproval = random.OneIn(6),
        TimeoutMs = random.OneIn(4) ? TimeoutSpec.Never : TimeoutSpec.After(30 * Minute),
        TimeoutAction = random.Pick(["approve", "approve", "reject", "escalate"]),
        Escalation = [.. Enumerable.Range(1, random.Next(3)).Select(level => LevelOf(random, level))],
        AutoApprove = random.OneIn(5) ? Amount("lt", 10) : null,
        AutoReject = random.OneIn(5) ? [new AutoRejectSpec(Amount("gt", 4000), "Too expensive")] : null,
        ValidForMs = random.OneIn(3) ? null : 10 * Minute,
        Allowance = random.OneIn(3) ? null : new AllowanceSpec(["/tool"], 2, 30 * Minute),
        RedeemCauses = random.Pick<string[]?>([null, null, ["votes"], ["votes", "override"]]),
        AllowOverride = !random.OneIn(8),
        ExcludeOwner = random.OneIn(3),
        ShareConcurrency = random.OneIn(2),
    };

    private static StageSpec StageOf(Random random) => new(null, random.OneIn(4) ? [RuleOf(random), RuleOf(random)] : [RuleOf(random)])
    {
        When = random.OneIn(3) ? random.Pick([Amount("gt", 100), Amount("gt", 1000), IsLead]) : null,
        Mandatory = random.OneIn(4),
    };

    private static RuleSpec RuleOf(Random random) => new(NamesOf(random, random.Pick([0, 1, 2, 2, 3, 3, 4])), random.Pick([1, 1, 2]));

    private static EscalationSpec LevelOf(Random random, int level) =>
        new(random.OneIn(4) ? null : level * 10 * Minute, NamesOf(random, random.Pick([1, 2])));

    private static string[] NamesOf(Random random, int count) => [.. random.GetItems(Approvers, count).Distinct(StringComparer.Ordinal)];

    private static Condition Amount(string op, int limit) =>
        new() { Path = "/amount", Op = op, Value = new RawJson(limit.ToString(CultureInfo.InvariantCulture)) };
}
