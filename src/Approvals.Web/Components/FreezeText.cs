using Approvals.Common.Text;
using Approvals.Domain.Holds;

namespace Approvals.Web.Components;

/// <summary>Describes a freeze or a freeze schedule.</summary>
internal static class FreezeText
{
    public static string Reason(FreezeTerms freeze) => Credentials.Mask(freeze.Reason);

    /// <param name="most">Above this number, policies are counted instead of named.</param>
    public static string Scope(FreezeTerms freeze, int most = int.MaxValue)
    {
        if (freeze.Policies is { } policies)
            return $"Requests under {Names(policies, most)}";
        return freeze.Except.Count == 0 ? "All requests" : $"All requests except those under {Names(freeze.Except, most)}";
    }

    /// <param name="occurrence">An active freeze of a schedule, which always has an end.</param>
    public static string InForce(Freeze occurrence, Func<DateTimeOffset, string> writeTime)
    {
        var scope = Scope(occurrence);
        return $"This freezes {char.ToLowerInvariant(scope[0])}{scope[1..]} now, until {writeTime(occurrence.Until!.Value)}.";
    }

    public static string Times(FreezeSchedule schedule)
    {
        var spans = schedule.Weekly.Select(span => $"{span.From.Day} {span.From.Clock} to {span.Until.Day} {span.Until.Clock}");
        return $"{string.Join(", ", spans)} ({schedule.TimeZone})";
    }

    /// <param name="occurrence">A freeze of a schedule, which always has an end.</param>
    public static string Period(Freeze occurrence, Func<DateTimeOffset, string> writeTime) =>
        $"{writeTime(occurrence.From)} to {writeTime(occurrence.Until!.Value)}";

    private static string Names(IReadOnlyList<string> policies, int most) =>
        policies.Count > most ? DisplayText.Count(policies.Count, "policy", "policies") : string.Join(", ", policies);
}
