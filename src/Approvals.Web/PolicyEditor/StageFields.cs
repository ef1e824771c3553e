using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Facts.Summary;
using Approvals.Web.Components;
using Approvals.Web.NamedPolicies;

namespace Approvals.Web.PolicyEditor;

/// <summary>One stage in the policy form, as typed.</summary>
/// <param name="Sets">The alternatives, each with its rules. Most stages have one set with one rule.</param>
/// <param name="Original">The stage before the edit, without its rules and condition. It moves with the stage.</param>
public sealed record StageFields(string Name, IReadOnlyList<IReadOnlyList<RuleFields>> Sets, StageSpec Original)
{
    public const int MaxSets = 5;
    public const int MaxRules = 20;

    public static StageFields Empty { get; } = new("", [[new RuleFields(new RuleSpec(null, null))]], new StageSpec(null, null));

    /// <summary>Null if the stage has no condition.</summary>
    public ConditionFields? When { get; init; }

    public TimeFields Time { get; init; } = TimeFields.Empty;

    public bool IsMandatory { get; init; }

    public bool SharesVotes { get; init; }

    public IEnumerable<RuleFields> Rules => Sets.SelectMany(rules => rules);

    public bool HasOneRule => Sets is [[_]];

    public bool HasCondition => When is not null || Rules.Any(rule => rule.When is not null);

    public bool AwaitsApprovers => Rules.Any(rule => rule.AwaitsApprovers);

    public bool AlwaysApplies => When is null && Rules.Any(rule => rule.When is null);

    /// <summary>True if the stage consists of nothing but its approvers.</summary>
    public bool IsPlain => HasOneRule && Name.Length == 0 && !HasCondition && !Time.IsSet && !IsMandatory && !SharesVotes;

    /// <param name="form">The policy's request form.</param>
    public static StageFields Of(StageSpec stage, IReadOnlyList<InputSpec> form)
    {
        var sets = (stage.AnyOf ?? [stage.Rules]).Take(MaxSets).Select(RulesOf).Where(rules => rules.Count > 0).ToList();
        // These markers preserve a single alternative, and the empty rules that the API returns beside alternatives.
        var original = stage with
        {
            When = null,
            Rules = stage.Rules is [] ? [] : null,
            AnyOf = stage.AnyOf?.Count == 1 ? [] : null,
        };
        return new StageFields(TypedValues.Shown(stage.Name), sets.Count > 0 ? sets : Empty.Sets, original)
        {
            When = stage.When is null ? null : ConditionFields.Of(stage.When, form),
            Time = TimeFields.Of(stage.TimeoutMs),
            IsMandatory = stage.Mandatory == true,
            SharesVotes = stage.ShareVotes == true,
        };

        IReadOnlyList<RuleFields> RulesOf(IReadOnlyList<RuleSpec?>? rules) =>
            [.. (rules ?? []).OfType<RuleSpec>().Take(MaxRules).Select(rule => RuleFields.Of(rule, form))];
    }

    public static StageFields Read(IFormCollection form, int index)
    {
        var original = PolicyJson.ReadPart<StageSpec>(form.Typed($"original-stage-{index}")) ?? Empty.Original;
        var sets = Enumerable.Range(0, MaxSets).Select(ReadSet).TakeWhile(rules => rules.Count > 0);
        return new StageFields(form.Typed($"stage-{index}"), [.. sets], original)
        {
            When = ConditionFields.Read(form, $"{index}"),
            Time = new TimeFields(form.Typed($"timeout-{index}"), form.Typed($"unit-{index}")),
            IsMandatory = form.ContainsKey($"mandatory-{index}"),
            SharesVotes = form.ContainsKey($"share-{index}"),
        };

        IReadOnlyList<RuleFields> ReadSet(int set) =>
        [
            .. Enumerable.Range(0, MaxRules).Select(rule => new RulePosition(index, set, rule))
                .TakeWhile(at => form.ContainsKey(at.Field("approvers"))).Select(at => RuleFields.Read(form, at)),
        ];
    }

    /// <summary>Asks for the approvers of each rule that names nobody.</summary>
    public StageFields AskingForApprovers()
    {
        return this with { Sets = [.. Sets.Select(rules => rules.Select(Asking).ToList())] };

        static RuleFields Asking(RuleFields rule) => rule.Source == RuleFields.Anyone ? rule with { Source = RuleFields.People } : rule;
    }

    /// <returns>Null if the stage is incomplete or invalid.</returns>
    public Sentence? Describe(IReadOnlyList<InputSpec> form)
    {
        var errors = new List<string>();
        var spec = ToSpec(0, form, errors);
        if (errors.Count > 0 || AwaitsApprovers)
            return null;
        return PolicyValidator.StageOf(spec) is { } stage ? PolicyText.Stage(stage) : null;
    }

    /// <summary>A rule's name in messages and for screen readers.</summary>
    public string LabelOf(RulePosition at)
    {
        var stage = $"stage {at.Stage + 1}";
        if (Sets.Count > 1)
            return $"{stage}, alternative {at.Set + 1}, rule {at.Rule + 1}";
        return HasOneRule ? stage : $"{stage}, rule {at.Rule + 1}";
    }

    /// <param name="errors">Receives a message for each field that cannot be read.</param>
    public StageSpec ToSpec(int index, IReadOnlyList<InputSpec> form, List<string> errors)
    {
        var sets = Sets.Select(SpecsOf).ToList();
        var hasAlternatives = sets.Count > 1 || Original.AnyOf is not null;
        return Original with
        {
            Name = TypedValues.Text(Name, Original.Name),
            Rules = hasAlternatives ? Original.Rules : sets[0],
            AnyOf = hasAlternatives ? sets : null,
            When = When?.ToCondition($"stage {index + 1}", form, errors),
            TimeoutMs = Time.ToMilliseconds($"Time for stage {index + 1}", errors),
            Mandatory = TypedValues.Flag(IsMandatory, Original.Mandatory),
            ShareVotes = TypedValues.Flag(SharesVotes, Original.ShareVotes),
        };

        IReadOnlyList<RuleSpec?> SpecsOf(IReadOnlyList<RuleFields> rules, int set) =>
            [.. rules.Select((rule, at) => rule.ToSpec(LabelOf(new RulePosition(index, set, at)), form, errors))];
    }
}
