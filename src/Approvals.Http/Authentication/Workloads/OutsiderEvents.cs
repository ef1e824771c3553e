using System.Text.Json;
using Approvals.Domain.Principals;
using Approvals.Facts.Verification;

namespace Approvals.Http.Authentication.Workloads;

/// <summary>Finds the <see cref="OpenEvents"/> that a workload entry does not expect.</summary>
internal static class OutsiderEvents
{
    /// <returns>Null for any other event, and for one that the entry names.</returns>
    public static string? Find(WorkloadOptions entry, JsonElement claims)
    {
        var events = Platform.Of(claims) == Platform.GitLab ? OpenEvents.OnGitLab : OpenEvents.OnGitHub;
        var isNamed = entry.Claims.Any(pattern => pattern.Claim.Text.TrimStart('/') == events.Claim && pattern.Pattern != "*");
        return isNamed ? null : events.FindIn(claims);
    }
}
