using System.Globalization;
using Approvals.Application.PolicyNotices;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.Notifications;

/// <summary>The form field that names the notices on a page, so that one that arrived later is not marked as read.</summary>
internal static class PolicyNoticeField
{
    public static string Write(IEnumerable<InAppPolicyNotice> items) =>
        string.Join(' ', items.Select(item => string.Create(CultureInfo.InvariantCulture, $"{item.Change.Policy}:{item.Change.Number}")));

    /// <summary>Skips anything that does not name a change.</summary>
    public static IEnumerable<PolicyChangeId> Read(string text)
    {
        foreach (var entry in text.Split(' '))
        {
            if (entry.Split(':') is [var policy, var digits] && PolicyValidator.IsName(policy)
                && int.TryParse(digits, CultureInfo.InvariantCulture, out var number))
                yield return new PolicyChangeId(policy, number);
        }
    }
}
