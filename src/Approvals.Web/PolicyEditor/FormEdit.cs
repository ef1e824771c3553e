using System.Globalization;

namespace Approvals.Web.PolicyEditor;

/// <summary>The result of a button that adds, moves or removes a part of the form. It works even while fields are invalid.</summary>
/// <param name="Focus">The ID of the element, or the action of the button, that gets the focus.</param>
internal sealed record FormEdit(PolicyFields Fields, string Focus)
{
    /// <param name="action">The button's value: a verb and an index, such as <c>remove-stage:1</c>.</param>
    /// <returns>Null if the action is not an edit that these fields allow.</returns>
    public static FormEdit? Of(PolicyFields fields, string action) =>
        action.Split(':') is [var verb, var number] && int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
            ? OfStages(fields, verb, index) ?? OfCondition(fields, verb, index) ?? OfInputs(fields, verb, index)
            : null;

    private static FormEdit? OfStages(PolicyFields fields, string verb, int index)
    {
        var stages = fields.Stages.ToList();
        if (verb == "insert-stage" && index <= stages.Count && stages.Count < PolicyFields.MaxStages)
        {
            stages.Insert(index, StageFields.Empty);
            return new FormEdit(fields with { Stages = stages }, $"approvers-{index}");
        }

        if (verb == "remove-stage" && index < stages.Count && stages.Count > 1)
        {
            stages.RemoveAt(index);
            return new FormEdit(fields with { Stages = stages }, $"stage-box-{Math.Min(index, stages.Count - 1)}");
        }

        return Move(stages, "stage", verb, index) is { } focus ? new FormEdit(fields with { Stages = stages }, focus) : null;
    }

    private static FormEdit? OfCondition(PolicyFields fields, string verb, int index)
    {
        if (fields.Stages.ElementAtOrDefault(index) is not { } stage)
            return null;
        return (verb, stage.When) switch
        {
            ("add-condition", null) => With(stage with { When = ConditionFields.New, IsMandatory = true }, $"when-field-{index}"),
            ("remove-condition", not null) => With(stage with { When = null }, $"add-condition:{index}"),
            ("condition-json", { } when) => With(stage with { When = when.AsJson(fields.RequestForm()) }, $"when-{index}"),
            _ => null,
        };

        FormEdit With(StageFields changed, string focus) =>
            new(fields with { Stages = [.. fields.Stages.Select((other, at) => at == index ? changed : other)] }, focus);
    }

    private static FormEdit? OfInputs(PolicyFields fields, string verb, int index)
    {
        var inputs = fields.Inputs.ToList();
        if (verb == "insert-field" && index <= inputs.Count && inputs.Count < PolicyFields.MaxInputs)
        {
            inputs.Insert(index, InputFields.Empty);
            var isEnforced = fields.EnforceForm || inputs.Count == 1;
            return new FormEdit(fields with { Inputs = inputs, EnforceForm = isEnforced }, $"field-name-{index}");
        }

        if (verb == "remove-field" && index < inputs.Count)
        {
            inputs.RemoveAt(index);
            var next = inputs.Count == 0 ? "insert-field:0" : $"field-box-{Math.Min(index, inputs.Count - 1)}";
            return new FormEdit(fields with { Inputs = inputs, EnforceForm = fields.EnforceForm && inputs.Count > 0 }, next);
        }

        return Move(inputs, "field", verb, index) is { } focus ? new FormEdit(fields with { Inputs = inputs }, focus) : null;
    }

    /// <returns>The focus: the same button of the moved item, or the item itself at the end of the list. Null if nothing moved.</returns>
    private static string? Move<T>(List<T> items, string kind, string verb, int index)
    {
        var target = verb == $"up-{kind}" ? index - 1 : verb == $"down-{kind}" ? index + 1 : -1;
        if (index >= items.Count || target < 0 || target >= items.Count)
            return null;
        items.Reverse(Math.Min(index, target), 2);
        return target == 0 || target == items.Count - 1 ? $"{kind}-box-{target}" : $"{verb}:{target}";
    }
}
