using Approvals.Domain.Conditions;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Validates and applies the time zone in which a policy's conditions read the time.</summary>
internal static class PolicyTimeZone
{
    public static void Check(ValidationErrors errors, PolicyDocument policy)
    {
        if (policy.TimeZone is null)
            errors.Add("timeZone", "A condition on the time requires a time zone, such as Europe/Berlin.", when: policy.UsesLocalTime());
        else if (LocalTime.FindError(policy.TimeZone) is { } error)
            errors.Add("timeZone", LocalTime.Zones.Count > 1 ? error : "The server has no time zone data. Install tzdata, or use UTC.");
    }

    public static CreationFacts Apply(PolicyDocument policy, CreationFacts facts)
    {
        var offset = facts.At is { } at ? LocalTime.Zone(policy.TimeZone)?.GetUtcOffset(at) : null;
        return facts with { TimeZone = policy.TimeZone, UtcOffsetMinutes = (int?)offset?.TotalMinutes };
    }
}
