using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Web.PolicyEditor;

/// <summary>A condition that compares one context value or claim, as typed.</summary>
/// <param name="Field">The name of a context member or claim, or a JSON Pointer.</param>
/// <param name="Value">For <c>in</c> and <see cref="RunsOthers"/>, the values separated by commas.</param>
/// <param name="Type"><c>string</c>, <c>number</c> or <c>boolean</c>; empty to use the form field's type, or else to infer it.</param>
public sealed partial record ComparisonFields(string Field, string Operator, string Value, string Type)
{
    /// <summary>The negation of <c>runsOnly</c>. The form offers only this, because a stage must apply to the unlisted commands.</summary>
    public const string RunsOthers = "runsOthers";

    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    public static ComparisonFields Empty { get; } = new("", "eq", "", "");

    /// <summary>True if <see cref="Field"/> names a claim of the workload token.</summary>
    public bool IsClaim { get; init; }

    private bool TakesList => Operator is "in" or RunsOthers;

    /// <returns>Null if the fields cannot show the condition without changing it.</returns>
    public static ComparisonFields? Of(Condition condition, IReadOnlyList<InputSpec> form)
    {
        var (leaf, op) = condition.Not is { Op: "runsOnly" } negated ? (negated, RunsOthers) : (condition, condition.Op);
        if (op is null or "runsOnly" || ConditionValidator.FindError(condition) is not null)
            return null;
        var isClaim = leaf.Claim is not null;
        var path = leaf.Claim ?? leaf.Path!;
        List<JsonElement> values = leaf.Value?.Parse() switch
        {
            null => [],
            { ValueKind: JsonValueKind.Array } list => [.. list.EnumerateArray()],
            { } value => [value],
        };
        var input = isClaim ? null : InputAt(path, form);
        var field = input?.Name ?? (path is ['/', .. var name] && !name.AsSpan().ContainsAny('/', '~') ? name : path);
        var typed = new ComparisonFields(field.Trim(), op, string.Join(", ", values.Select(TextOf)).Trim(), "") { IsClaim = isClaim };
        // Without a form field, an inferred type would change when the operator replaces the text "A1" with "1".
        if (values is [var first, ..] && (input is null || !typed.IsSameAs(condition, form)))
            typed = typed with { Type = TypeOf(first) };
        return typed.IsSameAs(condition, form) && !(typed.Field + typed.Value).Any(char.IsControl) ? typed : null;
    }

    /// <returns>Either the condition, or why the fields cannot be read.</returns>
    public (Condition? Condition, string? Error) ToCondition(IReadOnlyList<InputSpec> form)
    {
        if (Field.Length == 0)
            return (null, "Enter a field, or remove the condition.");
        var condition = WithoutValue(form);
        if (Operator == "exists")
            return (condition, null);
        var values = TakesList ? Value.Split(',', Trimmed) : [Value];
        if (values is [] or [""])
            return (null, "Enter a value.");
        var input = condition.Path is { } path ? InputAt(path, form) : null;
        var type = Type.Length > 0 && Operator != RunsOthers ? Type : AutomaticType(values, input);
        if (type == "number" && !values.All(IsNumber))
            return (null, "The value must be a number without separators, such as 10000 or 12.5.");
        if (type == "boolean" && !values.All(IsBoolean))
            return (null, "The value must be true or false.");
        var json = string.Join(',', values.Select(value => type is "number" or "boolean" ? value : PolicyJson.Quote(value)));
        return (Completed(condition with { Value = new RawJson(TakesList ? $"[{json}]" : json) }), null);
    }

    /// <summary>The fields as a condition that may be invalid.</summary>
    public Condition ToOutline(IReadOnlyList<InputSpec> form) =>
        Completed(WithoutValue(form) with { Value = new RawJson(PolicyJson.Quote(Value)) });

    private Condition Completed(Condition leaf) => Operator == RunsOthers ? new Condition { Not = leaf with { Op = "runsOnly" } } : leaf;

    private Condition WithoutValue(IReadOnlyList<InputSpec> form)
    {
        var pointer = Field.StartsWith('/') ? Field : "/" + Field;
        return IsClaim
            ? new Condition { Claim = pointer, Op = Operator }
            : new Condition { Path = form.Any(input => input.Name == Field) ? PointerTo(Field) : pointer, Op = Operator };
    }

    private string AutomaticType(string[] values, InputSpec? input)
    {
        if (Operator is "contains" or "startsWith" or "matches" or RunsOthers)
            return "string";
        if (input is not null)
            return input.Type is "number" or "boolean" ? input.Type : "string";
        // Only numbers and timestamps are ordered, so 10,000 must be an error instead of a text that never compares.
        if (Operator is "lt" or "le" or "gt" or "ge")
            return TimestampStart().IsMatch(Value) ? "string" : "number";
        // CI platforms send IDs and Booleans as strings.
        if (IsClaim)
            return "string";
        return values.All(IsNumber) ? "number" : values.All(IsBoolean) ? "boolean" : "string";
    }

    private bool IsSameAs(Condition condition, IReadOnlyList<InputSpec> form) =>
        ToCondition(form).Condition is { } typed && PolicyJson.Write(typed) == PolicyJson.Write(condition);

    private static InputSpec? InputAt(string path, IReadOnlyList<InputSpec> form) =>
        form.FirstOrDefault(input => input.Name is { } name && PointerTo(name) == path);

    private static string PointerTo(string name) =>
        "/" + name.Replace("~", "~0", StringComparison.Ordinal).Replace("/", "~1", StringComparison.Ordinal);

    private static string TextOf(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();

    private static string TypeOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Number => "number",
        JsonValueKind.True or JsonValueKind.False => "boolean",
        _ => "string",
    };

    private static bool IsNumber(string text) => JsonNumber().IsMatch(text);

    private static bool IsBoolean(string text) => text is "true" or "false";

    [GeneratedRegex(@"\A-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex JsonNumber();

    [GeneratedRegex(@"\A[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex TimestampStart();
}
