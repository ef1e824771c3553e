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

    public static IReadOnlyList<Stage> Stages(ValidationErrors errors, RequestTerms request)
    {
        if (request.Stages is not { } stages)
            return [new Stage(null, [ShortForm(errors, request)])];
        errors.Add("stages", "Specify either stages, or approvers and requireMinApprovers, but not both.", when: request.Approvers is not null || request.RequireMinApprovers is not null);
        errors.Add("stages", $"Must have between 1 and {MaxStages} stages.", when: stages.Count is 0 or > MaxStages);
        // A list that is too long is reported and not read.
        return stages.Count > MaxStages || !CheckCount(errors, "stages", stages.SelectMany(stage => stage?.Rules ?? []).Select(rule => rule?.From))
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
        var rules = stage?.Rules ?? [];
        errors.Add(field + ".rules", $"Must have between 1 and {MaxRules} rules.", when: rules.Count is 0 or > MaxRules);
        return new Stage(stage?.Name, [.. rules.Take(MaxRules).Select((rule, i) => RuleOf(errors, $"{field}.rules[{i}]", rule))])
        {
            When = stage?.When,
            IsMandatory = stage?.Mandatory == true,
        };
    }

    private static Rule RuleOf(ValidationErrors errors, string field, RuleSpec? rule)
    {
        errors.Add(field, "Each rule must be an object with from and min.", when: rule is null);
        CheckMin(errors, field + ".min", rule?.Min);
        return new Rule(People(errors, field + ".from", rule?.From ?? []), rule?.Min ?? 1);
    }

    private static void CheckMin(ValidationErrors errors, string field, int? min) =>
        errors.Add(field, $"Must be between 1 and {MaxPeople}.", when: min is < 1 or > MaxPeople);
}
