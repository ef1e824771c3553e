namespace Approvals.Web.PolicyEditor;

/// <summary>The result of a button that adds, moves or removes a part of the form. It works even while fields are invalid.</summary>
/// <param name="Focus">The ID of the element, or the action of the button, that gets the focus.</param>
/// <param name="Path">The part to open, such as <c>stages[1]</c>; null if the edit removed it.</param>
internal sealed record FormEdit(PolicyFields Fields, string Focus, string? Path = null)
{
    /// <param name="action">A verb and an index or <see cref="RulePosition.Key"/>, such as <c>remove-stage:1</c>.</param>
    /// <returns>Null if the action is not an edit that these fields allow.</returns>
    public static FormEdit? Of(PolicyFields fields, string action)
    {
        if (action.Split(':') is not [var verb, var key])
            return null;
        return key.Split('-').Select(TypedValues.Index).ToList() switch
        {
            [{ } index] => OfStages(fields, verb, index) ?? OfStageCondition(fields, verb, index) ?? OfInputs(fields, verb, index),
            [{ } stage, { } set, { } rule] => OfRules(fields, verb, new RulePosition(stage, set, rule)),
            _ => null,
        };
    }

    private static FormEdit? OfStages(PolicyFields fields, string verb, int index)
    {
        var stages = fields.Stages.ToList();
        if (verb == "insert-stage" && index <= stages.Count && stages.Count < PolicyFields.MaxStages)
        {
            stages.Insert(index, StageFields.Empty);
            return new FormEdit(fields with { Stages = stages }, $"approvers-{index}", $"stages[{index}]");
        }

        if (verb == "remove-stage" && index < stages.Count && stages.Count > 1)
        {
            stages.RemoveAt(index);
            return new FormEdit(fields with { Stages = stages }, $"stage-box-{Math.Min(index, stages.Count - 1)}");
        }

        if (Move(stages, "stage", verb, index) is not { } moved)
            return null;
        return new FormEdit(fields with { Stages = stages }, moved.Focus, $"stages[{moved.Index}]");
    }

    private static FormEdit? OfStageCondition(PolicyFields fields, string verb, int index)
    {
        if (fields.Stages.ElementAtOrDefault(index) is not { } stage || EditCondition(fields, stage.When, verb, $"{index}") is not { } edit)
            return null;
        var isMandatory = stage.IsMandatory || stage.When is null;
        return WithStage(fields, index, stage with { When = edit.When, IsMandatory = isMandatory }, edit.Focus);
    }

    /// <summary>A rule added after the last alternative starts a new alternative. An alternative without rules is removed.</summary>
    private static FormEdit? OfRules(PolicyFields fields, string verb, RulePosition at)
    {
        if (fields.Stages.ElementAtOrDefault(at.Stage) is not { } stage || at.Set > stage.Sets.Count || at.Set >= StageFields.MaxSets)
            return null;
        List<List<RuleFields>> sets = [.. stage.Sets.Select(set => set.ToList()), []];
        var rules = sets[at.Set];
        if (verb == "add-rule" && at.Rule == rules.Count && rules.Count < StageFields.MaxRules)
        {
            rules.Add(RuleFields.Added);
            return Changed(at.Field("approvers"));
        }

        if (at.Rule >= rules.Count)
            return null;
        if (verb == "remove-rule" && !stage.HasOneRule)
        {
            rules.RemoveAt(at.Rule);
            return Changed($"stage-box-{at.Stage}");
        }

        if (EditCondition(fields, rules[at.Rule].When, verb, at.Key) is not { } edit)
            return null;
        rules[at.Rule] = rules[at.Rule] with { When = edit.When };
        // A stage's only rule has no Add condition button that could take the focus.
        return Changed(stage.HasOneRule && edit.When is null ? $"stage-box-{at.Stage}" : edit.Focus);

        FormEdit Changed(string focus) => WithStage(fields, at.Stage, stage with { Sets = sets.FindAll(set => set.Count > 0) }, focus);
    }

    private static (ConditionFields? When, string Focus)? EditCondition(
        PolicyFields fields, ConditionFields? condition, string verb, string key) => verb switch
        {
            "add-condition" when condition is null => (ConditionFields.New, $"when-field-{key}"),
            "remove-condition" when condition is not null => (null, $"add-condition:{key}"),
            "condition-json" when condition is not null => (condition.AsJson(fields.RequestForm()), $"when-{key}"),
            _ => null,
        };

    private static FormEdit WithStage(PolicyFields fields, int index, StageFields changed, string focus) =>
        new(fields with { Stages = [.. fields.Stages.Select((other, at) => at == index ? changed : other)] }, focus, $"stages[{index}]");

    private static FormEdit? OfInputs(PolicyFields fields, string verb, int index)
    {
        var inputs = fields.Inputs.ToList();
        if (verb == "insert-field" && index <= inputs.Count && inputs.Count < PolicyFields.MaxInputs)
        {
            inputs.Insert(index, InputFields.Empty);
            var isEnforced = fields.EnforceForm || inputs.Count == 1;
            return new FormEdit(fields with { Inputs = inputs, EnforceForm = isEnforced }, $"field-name-{index}", $"form[{index}]");
        }

        if (verb == "remove-field" && index < inputs.Count)
        {
            inputs.RemoveAt(index);
            var next = inputs.Count == 0 ? "insert-field:0" : $"field-box-{Math.Min(index, inputs.Count - 1)}";
            return new FormEdit(fields with { Inputs = inputs, EnforceForm = fields.EnforceForm && inputs.Count > 0 }, next, "form");
        }

        if (Move(inputs, "field", verb, index) is not { } moved)
            return null;
        return new FormEdit(fields with { Inputs = inputs }, moved.Focus, $"form[{moved.Index}]");
    }

    /// <returns>Null if nothing moved. The focus is the same button of the moved item, or the item at an end of the list.</returns>
    private static (int Index, string Focus)? Move<T>(List<T> items, string kind, string verb, int index)
    {
        var target = verb == $"up-{kind}" ? index - 1 : verb == $"down-{kind}" ? index + 1 : -1;
        if (index >= items.Count || target < 0 || target >= items.Count)
            return null;
        items.Reverse(Math.Min(index, target), 2);
        return (target, target == 0 || target == items.Count - 1 ? $"{kind}-box-{target}" : $"{verb}:{target}");
    }
}
