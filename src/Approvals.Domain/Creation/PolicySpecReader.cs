using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Reads who must approve, from <c>stages</c> or from the short form with <c>approvers</c>.</summary>
internal static class PolicySpecReader
{
    /// <summary>
    /// The most principals in all stages, and again in all escalation levels. A principal that is named twice counts twice, because each name costs
    /// work.
    /// </summary>
    public const int MaxPeople = 500;

    public const int MaxStages = 20;
    public const int MaxRules = 20;
    public const int MaxSets = 5;

    public static IReadOnlyList<Stage> Stages(ValidationErrors errors, RequestTerms request)
    {
        if (request.Stages is not { } stages)
            return [new Stage(null, [ShortForm(errors, request)])];
        errors.Add("stages", "Specify either stages, or approvers and requireMinApprovers, but not both.", when: request.Approvers is not null || request.RequireMinApprovers is not null);
        errors.Add("stages", $"Must have between 1 and {MaxStages} stages.", when: stages.Count is 0 or > MaxStages);
        // A list that is too long is reported and not read.
        var rules = stages.SelectMany(stage => stage?.AllRules() ?? []).Select(entry => entry.Rule);
        var lists = rules.Select(rule => rule.From).Concat(rules.Select(rule => rule.Fallback));
        return stages.Count > MaxStages || !CheckCount(errors, "stages", lists)
            ? []
            : [.. stages.Select((stage, i) => StageOf(errors, $"stages[{i}]", stage))];
    }

    /// <summary>Adds an error and returns false if the lists contain more than <see cref="MaxPeople"/> names, repeats counted.</summary>
    public static bool CheckCount(ValidationErrors errors, string field, IEnumerable<IReadOnlyList<string?>?> lists)
    {
        var count = lists.Sum(names => (long)(names?.Count ?? 0));
        errors.Add(field, $"Must list at most {MaxPeople} principals in total, including duplicates. Found {count}.", when: count > MaxPeople);
        return count <= MaxPeople;
    }

    public static IReadOnlyList<Principal> People(ValidationErrors errors, string field, IReadOnlyList<string?> names)
    {
        var people = new List<Principal>(names.Count);
        for (var i = 0; i < names.Count; i++)
        {
            if (Principal.TryParse(names[i], out var principal))
                people.Add(principal);
            else if (Lookup.IsMeant(names[i]))
                errors.Add($"{field}[{i}]", LiteralNames.MisplacedLookup);
            else
                errors.Add($"{field}[{i}]", Principal.DescribeError(names[i], "Must be user:NAME, group:NAME, or service:NAME."));
        }

        return [.. people.Distinct()];
    }

    private static Rule ShortForm(ValidationErrors errors, RequestTerms request)
    {
        CheckMin(errors, "requireMinApprovers", request.RequireMinApprovers);
        var names = request.Approvers ?? [];
        return new Rule(CheckCount(errors, "approvers", [names]) ? People(errors, "approvers", names) : [], request.RequireMinApprovers ?? 1);
    }

    private static Stage StageOf(ValidationErrors errors, string field, StageSpec? stage)
    {
        TextRules.OneLine(errors, field + ".name", stage?.Name, TextRules.MaxId);
        errors.Add(field + ".timeoutMs", "Must be between 1 ms and 10 years.", when: stage?.TimeoutMs is < 1 or > TimingSpecReader.MaxMs);
        var read = new Stage(stage?.Name, stage?.AnyOf is null ? RulesOf(errors, field + ".rules", stage?.Rules) : [])
        {
            When = stage?.When,
            IsMandatory = stage?.Mandatory == true,
            ShareVotes = stage?.ShareVotes == true,
            TimeoutMs = stage?.TimeoutMs,
        };
        if (stage?.AnyOf is not { } sets)
            return read;
        errors.Add(field + ".anyOf", "Specify either rules or anyOf, but not both.", when: stage.Rules is [_, ..]);
        errors.Add(field + ".anyOf", $"Must have between 1 and {MaxSets} lists of rules.", when: sets.Count is 0 or > MaxSets);
        return read.WithSets([.. sets.Take(MaxSets).Select((rules, i) => RulesOf(errors, $"{field}.anyOf[{i}]", rules))]);
    }

    private static List<Rule> RulesOf(ValidationErrors errors, string field, IReadOnlyList<RuleSpec?>? rules)
    {
        errors.Add(field, $"Must have between 1 and {MaxRules} rules.", when: rules?.Count is null or 0 or > MaxRules);
        return [.. (rules ?? []).Take(MaxRules).Select((rule, i) => RuleOf(errors, $"{field}[{i}]", rule))];
    }

    private static Rule RuleOf(ValidationErrors errors, string field, RuleSpec? rule)
    {
        errors.Add(field, "Each rule must be an object with from and min.", when: rule is null);
        CheckMin(errors, field + ".min", rule?.Min);
        var names = rule?.From ?? [];
        if (rule?.Fallback is null && rule?.HasLookup() != true)
            return new Rule(People(errors, field + ".from", names), rule?.Min ?? 1) { When = rule?.When };

        const string NoFallback = "List who approves if a lookup finds nothing, or if too few approvers can vote.";
        errors.Add(field + ".fallback", NoFallback, when: rule!.Fallback is null or []);
        errors.Add(field + ".from", "List the approvers that the fallback replaces.", when: names.Count == 0);
        var (people, lookups) = ApproversOf(errors, field + ".from", names);
        return new Rule(people, rule.Min ?? 1)
        {
            When = rule.When,
            Lookups = lookups.Count == 0 ? null : lookups,
            Fallback = People(errors, field + ".fallback", rule.Fallback ?? []),
        };
    }

    private static (List<Principal>, List<Lookup>) ApproversOf(ValidationErrors errors, string field, IReadOnlyList<string?> names)
    {
        var (people, lookups) = (new List<Principal>(), new List<Lookup>());
        foreach (var (i, name) in names.Index())
        {
            if (Lookup.Parse(name) is { } lookup)
                lookups.Add(lookup);
            else if (Lookup.IsMeant(name) || name?.Contains('{', StringComparison.Ordinal) == true)
                errors.Add($"{field}[{i}]", "Must be a group with a fixed prefix and one JSON Pointer, such as group:owners-{/project}.");
            else if (Principal.TryParse(name, out var principal))
                people.Add(principal);
            else
                errors.Add($"{field}[{i}]", Principal.DescribeError(name, "Must be user:NAME, group:NAME, service:NAME, manager, or owner."));
        }

        return ([.. people.Distinct()], [.. lookups.Distinct()]);
    }

    private static void CheckMin(ValidationErrors errors, string field, int? min) =>
        errors.Add(field, $"Must be between 1 and {MaxPeople}.", when: min is < 1 or > MaxPeople);
}
