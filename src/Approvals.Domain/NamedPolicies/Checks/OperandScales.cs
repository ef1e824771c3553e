using System.Globalization;
using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Inputs;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Places operands on numeric scales that keep the equality and the order of <see cref="ConditionEvaluator"/>.</summary>
internal sealed class OperandScales(NamedPolicy policy, IReadOnlyList<Condition> conditions)
{
    /// <summary>Larger integers can differ although they are the same double.</summary>
    private const double MaxExactNumber = 1e15;

    private const int MaxRelativeTimes = 100;

    private readonly IReadOnlyList<InputDefinition> enforced = policy.Document.EnforceForm == true ? policy.FormFields() : [];
    private readonly Dictionary<string, double> strings = new(StringComparer.Ordinal);

    private readonly List<Offset> offsets =
    [
        .. conditions.SelectMany(condition => condition.Nodes()).Select(RelativeTime.Of).OfType<RelativeTime>()
            .Select(Offset.Of).Distinct(),
    ];

    /// <summary>A person can have several names and groups, so each principal has its own scale.</summary>
    public IEnumerable<ScalePoint> PointsOf(Condition leaf) => FactOperands.ComparesPrincipals(leaf)
        ? FactOperands.PrincipalsIn(leaf).Select(name => ScalePoint.True(name.Text))
        : PolicyLeaf.OperandsOf(leaf).Select(operand => SharedPoint(leaf, operand) ?? IsolatedPoint(leaf, operand));

    /// <summary>Order and equality are separate, because two spellings of a timestamp are the same moment but different strings.</summary>
    private static ScalePoint IsolatedPoint(Condition leaf, JsonElement operand)
    {
        var relation = leaf.IsOrdering() ? "order" : "equality";
        return ScalePoint.Continuous($"{relation} with {operand.GetRawText()}", position: 0);
    }

    private static ScalePoint? OfTimestamp(string text)
    {
        var hasWholeSeconds = Rfc3339Time.Compare(text, text) is not null && !text.Contains('.', StringComparison.Ordinal);
        return hasWholeSeconds && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var time)
            ? ScalePoint.Continuous("timestamp", time.ToUnixTimeSeconds())
            : null;
    }

    /// <returns>Null if the operand cannot be related to other operands.</returns>
    private ScalePoint? SharedPoint(Condition leaf, JsonElement operand) => operand.ValueKind switch
    {
        JsonValueKind.Number when leaf.Fact == FactPointers.Hour => ScalePoint.Finite("hour", operand.GetDouble(), count: 24),
        JsonValueKind.Number when Math.Abs(operand.GetDouble()) < MaxExactNumber => ScalePoint.Continuous("number", operand.GetDouble()),
        JsonValueKind.True or JsonValueKind.False => ScalePoint.Finite("boolean", operand.GetBoolean() ? 1 : 0, count: 2),
        JsonValueKind.String => OfString(leaf, operand.GetString()!),
        JsonValueKind.Object when RelativeTime.Of(leaf) is { } relative => OfOffset(Offset.Of(relative)),
        _ => null,
    };

    private ScalePoint? OfString(Condition leaf, string text)
    {
        if (policy.UsesFacts && CalendarDate.Parse(text) is { DayNumber: var day })
            return new ScalePoint("date", day, [day - 1, day, day + 1, ScalePoint.Unordered]);
        if (leaf.IsOrdering())
            return OfTimestamp(text);
        var position = NumberOf(text);
        if (ChoicesOf(leaf) is { } choices)
            return new ScalePoint("string", position, [.. choices.Select(NumberOf)]);
        return new ScalePoint("string", position, [position, ScalePoint.Unordered]);
    }

    private ScalePoint? OfOffset(Offset offset) => offsets.Count <= MaxRelativeTimes && offsets.TrueForAll(offset.HasFixedOrderWith)
        ? ScalePoint.Continuous("relative time", offset.Days)
        : null;

    /// <returns>Null if the compared value can be any string.</returns>
    private IReadOnlyList<string>? ChoicesOf(Condition leaf)
    {
        if (leaf.Fact == FactPointers.Weekday)
            return FactPointers.Weekdays;
        if (enforced.Count == 0 || leaf.Path is null || JsonPointer.Names(leaf.Path).ToList() is not [var name])
            return null;
        return enforced.FirstOrDefault(field => field.Type == InputType.Choice && field.Name == name)?.Choices;
    }

    private double NumberOf(string text)
    {
        strings.TryAdd(text, strings.Count);
        return strings[text];
    }

    /// <summary>The approximate length of a relative time.</summary>
    /// <param name="Calendar">The text of a duration with months or years, whose length varies; otherwise null.</param>
    private sealed record Offset(double Days, string? Calendar)
    {
        private const int CalendarTolerance = 10;

        public static Offset Of(RelativeTime time)
        {
            var length = time.From(DateTimeOffset.UnixEpoch)!.Value - DateTimeOffset.UnixEpoch;
            var hasMonths = time.Text.Split('T')[0].AsSpan().ContainsAny('Y', 'M');
            return new Offset(length.TotalDays, hasMonths ? time.Text : null);
        }

        /// <summary>Two times that are less than a day apart can resolve to the same date.</summary>
        public bool HasFixedOrderWith(Offset other)
        {
            var distance = Calendar is null && other.Calendar is null ? 1 : CalendarTolerance;
            return this == other || Math.Abs(Days - other.Days) >= distance;
        }
    }
}
