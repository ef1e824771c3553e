using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Web.Rendering;

namespace Approvals.Web.Components;

/// <summary>
/// People to suggest in a form field: those who occur in requests that the person may read anyway. There is no directory to search, because not
/// everybody may know who works here and under which address.
/// </summary>
internal static class People
{
    private const int Most = 50;

    /// <summary>People in the oldest pending and the newest decided requests, 50 of each. The most frequent people come first.</summary>
    public static async Task<IReadOnlyList<Principal>> SuggestAsync(Caller person, IApprovalReader reader, CancellationToken aborted)
    {
        var pending = await reader.PendingAsync(person, new PendingFilter { Sort = PendingSort.Created, Limit = Most }, aborted);
        var decided = await reader.HistoryAsync(person, new HistoryFilter { Limit = Most }, aborted);
        return Of(person, pending.Items.Concat(decided.Items));
    }

    /// <summary>
    /// Whether neither a credential nor the company's directory has ever shown this person, so that the name may be misspelt. False when the database does not answer.
    /// </summary>
    public static async Task<bool> IsUnseenAsync(Principal? person, IKnownPeopleStore known, CancellationToken aborted) =>
        person is not null && await Part.TryAsync(known.IsKnownAsync(person, aborted)) is { Value: false, IsThere: true };

    public static IReadOnlyList<Principal> Of(Caller person, IEnumerable<Approval> approvals) =>
    [
        .. approvals.SelectMany(approval => Visibility.Readers(approval).Append(approval.Request.Requester).Distinct())
            .Where(principal => principal.IsUser && !person.Is(principal))
            .CountBy(principal => principal).OrderByDescending(met => met.Value).ThenBy(met => met.Key.Text, StringComparer.Ordinal)
            .Take(Most).Select(met => met.Key),
    ];
}
