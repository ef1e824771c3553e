using Approvals.Domain.Conditions;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Validates and applies the time zone in which a policy's conditions read the time.</summary>
internal static class PolicyTimeZone
{
    private const double LongestDelayInDays = 400;

    public static void Check(ValidationErrors errors, PolicyDocument policy)
    {
        if (policy.TimeZone is null)
            errors.Add("timeZone", "A condition on the time requires a time zone, such as Europe/Berlin.", when: policy.UsesLocalTime());
        else if (LocalTime.FindError(policy.TimeZone) is { } error)
            errors.Add("timeZone", error);
    }

    /// <param name="start">The request's start time; null if it has none.</param>
    public static CreationFacts Apply(PolicyDocument policy, CreationFacts facts, DateTimeOffset? start)
    {
        // A start time that is further ahead is refused later.
        var laterStart = start - facts.At is { Ticks: > 0, TotalDays: < LongestDelayInDays } ? start : null;
        return facts with
        {
            TimeZone = policy.TimeZone,
            UtcOffsetMinutes = OffsetAt(facts.At),
            Start = laterStart,
            StartUtcOffsetMinutes = OffsetAt(laterStart),
        };

        int? OffsetAt(DateTimeOffset? time) => time is { } at ? (int?)LocalTime.Zone(policy.TimeZone)?.GetUtcOffset(at).TotalMinutes : null;
    }
}
