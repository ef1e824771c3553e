using Approvals.Domain.Conditions;
using Approvals.Domain.Requests;

namespace Approvals.Web.PolicyEditor;

/// <summary>The condition of a stage or rule, as typed: either a <see cref="ComparisonFields"/>, or JSON for any other condition.</summary>
public sealed record ConditionFields(ComparisonFields? Comparison, string Json)
{
    public static ConditionFields New { get; } = new(ComparisonFields.Empty, "");

    /// <param name="form">The policy's request form.</param>
    public static ConditionFields Of(Condition condition, IReadOnlyList<InputSpec> form) =>
        ComparisonFields.Of(condition, form) is { } comparison ? new(comparison, "") : new(null, PolicyJson.Write(condition));

    /// <param name="key">The index of a stage, or a <see cref="RulePosition.Key"/>.</param>
    /// <returns>Null if there is no condition.</returns>
    public static ConditionFields? Read(IFormCollection form, string key)
    {
        if (form.ContainsKey($"when-{key}"))
            return new ConditionFields(null, form.Typed($"when-{key}"));
        if (!form.ContainsKey($"when-field-{key}"))
            return null;
        var comparison = new ComparisonFields(Part("field"), Part("op"), Part("value"), Part("type"));
        return new ConditionFields(comparison with { Source = Part("source") }, "");

        string Part(string name) => form.Typed($"when-{name}-{key}");
    }

    /// <returns>Either the condition, or why the fields cannot be read.</returns>
    public (Condition? Condition, string? Error) ToCondition(IReadOnlyList<InputSpec> form)
    {
        if (Comparison is not null)
            return Comparison.ToCondition(form);
        return PolicyJson.ReadPart<Condition>(Json) is { } condition
            ? (condition, null)
            : (null, """Must be a condition in JSON, such as {"path": "/amount", "op": "gt", "value": 100}. Check the field names.""");
    }

    /// <param name="label">The name of the stage or rule in messages.</param>
    /// <param name="errors">Receives the reason if the result is null.</param>
    public Condition? ToCondition(string label, IReadOnlyList<InputSpec> form, List<string> errors)
    {
        var (condition, error) = ToCondition(form);
        if (error is not null)
            errors.Add($"Condition of {label}: {error}");
        return condition;
    }

    /// <returns>Null if the condition is incomplete or invalid.</returns>
    public string? Describe(IReadOnlyList<InputSpec> form) =>
        ToCondition(form).Condition is { } condition && ConditionValidator.FindError(condition) is null
            ? ConditionText.Of(condition)
            : null;

    /// <summary>An incomplete comparison keeps what was typed, with its value as text.</summary>
    public ConditionFields AsJson(IReadOnlyList<InputSpec> form) =>
        Comparison is null ? this : new(null, PolicyJson.Write(ToCondition(form).Condition ?? Comparison.ToOutline(form)));
}
