using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>
/// Finds the names that a <see cref="Picker"/> may offer. Operators and auditors search all users and groups. Other callers get only the
/// names in requests that they can read, because not everyone may know who works here. They can also find a local account by
/// typing its whole full name.
/// </summary>
public sealed class NameSuggestions(IMembershipReader membership, IApprovalReader reader, IDisplayNames displayNames)
{
    private const int MaxRequests = 50;

    /// <summary>The search cannot filter by source, so it reads more users than a list of local accounts needs.</summary>
    private const int MaxAccounts = 200;

    /// <summary>Returns at most <paramref name="limit"/> names of each kind.</summary>
    /// <param name="typed">The start of a name or full name. A prefix such as <c>group:</c> limits the search to that kind.</param>
    public async Task<IReadOnlyList<Suggestion>> FindAsync(
        Caller caller, PickerText field, string typed, int limit, CancellationToken cancellationToken)
    {
        var kinds = Enum.GetValues<PrincipalKind>().Where(field.Takes).ToList();
        if (PersonField.HasKind(typed))
        {
            var colon = typed.IndexOf(':', StringComparison.Ordinal);
            kinds.RemoveAll(kind => !typed[..colon].Equals(kind.ToString(), StringComparison.OrdinalIgnoreCase));
            typed = typed[(colon + 1)..].Trim();
        }

        if (!Principal.TryParse("user:" + typed, out var folded) && typed.Length > 0)
            return [];
        var search = typed.Length == 0 ? "" : folded.Name;
        var found = new List<Suggestion>();
        foreach (var kind in kinds)
        {
            found.AddRange(kind switch
            {
                PrincipalKind.Group when caller.ReadsEverything => await GroupsAsync(search, limit, cancellationToken),
                PrincipalKind.User when caller.ReadsEverything => await PeopleAsync(field.Kind, search, limit, cancellationToken),
                _ => await InRequestsAsync(caller, field.Kind, kind, search, limit, cancellationToken),
            });
        }

        if (field.Kind == PickerKind.Person && kinds.Count > 0 && !caller.ReadsEverything)
        {
            var named = await WithFullNameAsync(typed, cancellationToken);
            found = [.. named.Where(option => !caller.Is(option.Name)).UnionBy(found, option => option.Name).Take(limit)];
        }

        return [.. found.OrderByDescending(option => option.Name.Name.StartsWith(search, StringComparison.Ordinal))];
    }

    /// <summary>The local accounts that have exactly this full name, ignoring case.</summary>
    public async Task<IReadOnlyList<Suggestion>> WithFullNameAsync(string fullName, CancellationToken cancellationToken)
    {
        if (fullName.Length == 0)
            return [];
        var accounts = await PeopleAsync(PickerKind.Account, fullName, MaxAccounts, cancellationToken);
        return [.. accounts.Where(account => fullName.Equals(account.DisplayName, StringComparison.OrdinalIgnoreCase))];
    }

    /// <summary>Returns the full names of only those users whom a picker may offer to the caller.</summary>
    public async Task<IReadOnlyDictionary<Principal, string>?> FullNamesAsync(
        Caller caller, IReadOnlyList<Principal> names, CancellationToken cancellationToken)
    {
        if (caller.ReadsEverything || names.Count == 0)
            return await displayNames.TryFindAsync(names, HeldName.Always, cancellationToken);
        var offered = await InRequestsAsync(caller, PickerKind.Actor, PrincipalKind.User, "", int.MaxValue, cancellationToken);
        return offered.Where(option => option.DisplayName is not null).ToDictionary(option => option.Name, option => option.DisplayName!);
    }

    private async Task<IEnumerable<Suggestion>> GroupsAsync(string search, int limit, CancellationToken cancellationToken) =>
        (await membership.ListGroupsAsync(search, null, limit, cancellationToken))
            .Select(group => new Suggestion(group.Name) { MemberCount = group.MemberCount });

    private async Task<IEnumerable<Suggestion>> PeopleAsync(
        PickerKind field, string search, int limit, CancellationToken cancellationToken)
    {
        var listed = await membership.SearchPeopleAsync(search, field == PickerKind.Account ? MaxAccounts : limit, cancellationToken);
        return listed.Where(person => field != PickerKind.Account || person.Source == PersonSource.Local).Take(limit)
            .Select(person => new Suggestion(person.Name) { DisplayName = person.DisplayName });
    }

    /// <summary>The names in the oldest pending and the newest decided requests. The most frequent names come first.</summary>
    private async Task<IEnumerable<Suggestion>> InRequestsAsync(
        Caller caller, PickerKind field, PrincipalKind kind, string search, int limit, CancellationToken cancellationToken)
    {
        var oldest = new PendingFilter { Sort = PendingSort.Created, Limit = MaxRequests };
        var pending = await reader.PendingAsync(caller, oldest, cancellationToken);
        var names = pending.Items.Concat(await NewestDecidedAsync(caller, cancellationToken))
            .SelectMany(approval => Visibility.Readers(approval).Append(approval.Request.Requester).Distinct())
            .Where(name => name.Kind == kind && (field != PickerKind.Person || !caller.Is(name)))
            .CountBy(name => name).OrderByDescending(count => count.Value).ThenBy(count => count.Key.Text, StringComparer.Ordinal)
            .Select(count => count.Key).ToList();
        var fullNames = await displayNames.TryFindAsync(names, HeldName.Always, cancellationToken);
        return names.Select(name => new Suggestion(name) { DisplayName = fullNames?.GetValueOrDefault(name) })
            .Where(option => option.Name.Name.Contains(search, StringComparison.Ordinal)
                || option.DisplayName?.Contains(search, StringComparison.OrdinalIgnoreCase) == true)
            .Take(limit);
    }

    /// <summary>Automatic approvals can fill a page, so the newest other decisions are added to a full one.</summary>
    private async Task<IEnumerable<Approval>> NewestDecidedAsync(Caller caller, CancellationToken cancellationToken)
    {
        var filter = new HistoryFilter { Limit = MaxRequests };
        var newest = await reader.HistoryAsync(caller, filter, cancellationToken);
        if (newest.Next is null)
            return newest.Items;
        var others = await reader.HistoryAsync(caller, filter with { IsAutomatic = false }, cancellationToken);
        return newest.Items.UnionBy(others.Items, approval => approval.Id);
    }
}
