using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Web.PolicyEditor;

/// <summary>A condition that compares one context value, claim or fact, as typed.</summary>
/// <param name="Field">The name of a context member or claim, or a JSON Pointer.</param>
/// <param name="Value">For an operator that takes a list, the values separated by commas.</param>
/// <param name="Type">
/// <c>string</c>, <c>number</c>, <c>boolean</c> or one of the <see cref="RelativeDateUnits"/>. If it is empty, the type is inferred.
/// </param>
public sealed partial record ComparisonFields(string Field, string Operator, string Value, string Type)
{
    /// <summary>The negation of <c>runsOnly</c>. The form offers only this, because a stage must apply to the unlisted commands.</summary>
    public const string RunsOthers = "runsOthers";

    public const string Context = "path";
    public const string Claim = "claim";
    public const string ListEntry = "some";

    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    /// <summary>The form's operators that stand for <c>not</c> around another operator.</summary>
    private static readonly Dictionary<string, string> Negations = new(StringComparer.Ordinal)
    {
        [RunsOthers] = "runsOnly",
        ["notIn"] = "in",
        ["notContains"] = "contains",
    };

    public static ComparisonFields Empty { get; } = new("", "eq", "", "");

    public static IReadOnlyList<(string Source, string Label)> Sources { get; } =
    [
        (Context, "Context"), (ListEntry, "Any list entry"), (Claim, "Verified claim"),
        (FactPointers.InitiatorGroups, "Initiator's groups"), (FactPointers.InitiatorName, "Initiator"),
        (FactPointers.Hour, "Hour of the day"), (FactPointers.Weekday, "Day of the week"), (FactPointers.Date, "Date"),
    ];

    /// <summary>One of the <see cref="Sources"/>. A fact is its pointer, and needs no <see cref="Field"/>.</summary>
    public string Source { get; init; } = Context;

    private bool IsFact => Source.StartsWith('/');

    private string LeafOperator => Negations.GetValueOrDefault(Operator, Operator);

    private bool TakesList => LeafOperator is "in" or "runsOnly";

    /// <returns>Null if the fields cannot show the condition without changing it.</returns>
    public static ComparisonFields? Of(Condition condition, IReadOnlyList<InputSpec> form)
    {
        var test = condition.Where ?? condition;
        var leaf = test.Not ?? test;
        var op = test.Not is null ? leaf.Op : Negations.FirstOrDefault(negation => negation.Value == leaf.Op).Key;
        if (op is null or "runsOnly" || ConditionValidator.FindError(condition) is not null)
            return null;
        var (source, field) = SubjectOf(condition, leaf, form);
        if (!Sources.Any(option => option.Source == source))
            return null;
        List<JsonElement> values = leaf.Value?.Parse() switch
        {
            null => [],
            { ValueKind: JsonValueKind.Array } list => [.. list.EnumerateArray()],
            { } value => [value],
        };
        var typed = new ComparisonFields(field, op, string.Join(", ", values.Select(TextOf)).Trim(), "") { Source = source };
        // Without a known type, an inferred type would change when the operator replaces the text "A1" with "1".
        if (values is [var first, ..] && (typed.KnownType(form) is null || !typed.IsSameAs(condition, form)))
            typed = typed with { Type = TypeOf(first) };
        if (values is [var only] && RelativeDateUnits.Split(only) is { } date)
            typed = typed with { Value = date.Amount, Type = date.Unit };
        return typed.IsSameAs(condition, form) && !(typed.Field + typed.Value).Any(char.IsControl) ? typed : null;
    }

    /// <returns>Either the condition, or why the fields cannot be read.</returns>
    public (Condition? Condition, string? Error) ToCondition(IReadOnlyList<InputSpec> form)
    {
        if (Field.Length == 0 && !IsFact)
            return (null, "Enter a field, or remove the condition.");
        if (Source == FactPointers.InitiatorGroups && LeafOperator is not ("contains" or "exists"))
            return (null, "For groups, choose contains or does not contain.");
        if (Operator == "exists")
            return (Compare(null, form), null);
        var values = TakesList ? Value.Split(',', Trimmed) : [Value];
        if (values is [] or [""])
            return (null, "Enter a value.");
        if (RelativeDateUnits.Contains(Type))
            return ToDateCondition(form);
        var type = Type.Length > 0 && Operator != RunsOthers ? Type : AutomaticType(values, form);
        if (type == "number" && !values.All(IsNumber))
            return (null, "The value must be a number without separators, such as 10000 or 12.5.");
        if (type == "boolean" && !values.All(IsBoolean))
            return (null, "The value must be true or false.");
        var json = string.Join(',', values.Select(value => type is "number" or "boolean" ? value : PolicyJson.Quote(value)));
        return (Compare(new RawJson(TakesList ? $"[{json}]" : json), form), null);
    }

    /// <summary>The fields as a condition that may be invalid.</summary>
    public Condition ToOutline(IReadOnlyList<InputSpec> form) => Compare(new RawJson(PolicyJson.Quote(Value)), form);

    private static (string Source, string Field) SubjectOf(Condition condition, Condition leaf, IReadOnlyList<InputSpec> form)
    {
        if (condition.Some is { } list)
            return (ListEntry, FieldPointer.NameOf(list, []));
        if (leaf.Claim is { } claim)
            return (Claim, FieldPointer.NameOf(claim, []));
        return leaf.Fact is { } fact ? (fact, "") : (Context, FieldPointer.NameOf(leaf.Path!, form));
    }

    private (Condition? Condition, string? Error) ToDateCondition(IReadOnlyList<InputSpec> form)
    {
        if (Operator is not ("lt" or "le" or "gt" or "ge"))
            return (null, "For a relative date, choose is less than (earlier), is greater than (later), is at most, or is at least.");
        if (!Value.All(char.IsAsciiDigit))
            return (null, "The value of a relative date must be a whole number, such as 14.");
        return (Compare(new RawJson(RelativeDateUnits.OperandOf(Value, Type)), form), null);
    }

    private Condition Compare(RawJson? operand, IReadOnlyList<InputSpec> form)
    {
        var subject = Source switch
        {
            Claim => new Condition { Claim = FieldPointer.Of(Field, []) },
            ListEntry => new Condition { Path = "" },
            _ when IsFact => new Condition { Fact = Source },
            _ => new Condition { Path = FieldPointer.Of(Field, form) },
        };
        var leaf = subject with { Op = LeafOperator, Value = operand };
        var test = Negations.ContainsKey(Operator) ? new Condition { Not = leaf } : leaf;
        return Source == ListEntry ? new Condition { Some = FieldPointer.Of(Field, []), Where = test } : test;
    }

    /// <summary>The JSON type of a fact or a form field; null for any other value.</summary>
    private string? KnownType(IReadOnlyList<InputSpec> form)
    {
        if (IsFact)
            return Source == FactPointers.Hour ? "number" : "string";
        if (Source != Context || FieldPointer.InputAt(FieldPointer.Of(Field, form), form) is not { } input)
            return null;
        return input.Type switch
        {
            "number" or "money" => "number",
            "boolean" => "boolean",
            _ => "string",
        };
    }

    private string AutomaticType(string[] values, IReadOnlyList<InputSpec> form)
    {
        if (LeafOperator is "contains" or "startsWith" or "matches" or "runsOnly")
            return "string";
        if (KnownType(form) is { } known)
            return known;
        // Only numbers, dates and timestamps are ordered, so 10,000 must be an error instead of a text that never compares.
        if (Operator is "lt" or "le" or "gt" or "ge")
            return DateOrTimestamp().IsMatch(Value) ? "string" : "number";
        // CI platforms send IDs and Booleans as strings.
        if (Source == Claim)
            return "string";
        if (values.All(IsNumber))
            return "number";
        return values.All(IsBoolean) ? "boolean" : "string";
    }

    private bool IsSameAs(Condition condition, IReadOnlyList<InputSpec> form) =>
        ToCondition(form).Condition is { } typed && PolicyJson.Write(typed) == PolicyJson.Write(condition);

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

    [GeneratedRegex(@"\A[0-9]{4}-[0-9]{2}-[0-9]{2}([Tt]|\z)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex DateOrTimestamp();
}
