using Approvals.Domain.Requests;

namespace Approvals.Web.PolicyEditor;

/// <summary>The time that a policy or stage has for a decision, as typed.</summary>
/// <param name="Unit">A key of <see cref="Units"/>, or <see cref="Never"/>.</param>
public sealed record TimeFields(string Amount, string Unit)
{
    public const string Never = "never";

    private static readonly Dictionary<string, long> Units = new(StringComparer.Ordinal)
    {
        ["days"] = 86_400_000,
        ["hours"] = 3_600_000,
        ["minutes"] = 60_000,
    };

    public static TimeFields Empty { get; } = new("", "hours");

    public static IReadOnlyList<(string, string)> UnitOptions { get; } = [("minutes", "Minutes"), ("hours", "Hours"), ("days", "Days")];

    public bool IsSet => Amount.Length > 0;

    public static TimeFields OfTimeout(TimeoutSpec timeout) => timeout.IsNever ? new TimeFields("", Never) : Of(timeout.Milliseconds);

    public static TimeFields Of(long? milliseconds)
    {
        if (milliseconds is null or 0)
            return Empty;
        var unit = Units.FirstOrDefault(candidate => milliseconds % candidate.Value == 0).Key ?? "minutes";
        return new TimeFields($"{milliseconds / Units[unit]}", unit);
    }

    /// <returns>Null if the amount is empty or invalid.</returns>
    public long? ToMilliseconds(string label, List<string> errors) =>
        TypedValues.Number(Amount, label, errors) * Units.GetValueOrDefault(Unit, Units["hours"]);

    public TimeoutSpec ToTimeout(string label, List<string> errors) =>
        Unit == Never ? TimeoutSpec.Never : TimeoutSpec.After(ToMilliseconds(label, errors) ?? 0);
}
