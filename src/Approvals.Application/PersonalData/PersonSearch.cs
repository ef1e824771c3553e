using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>Finds the requests in which a person occurs. It examines every request, so it works in portions of some seconds.</summary>
public sealed class PersonSearch(
    IPersonalDataStore store, PersonDirectory people, IApprovalReader approvals, TimeProvider time, TimeLimits? timeLimits = null)
{
    /// <summary>Shorter than the time after which proxies usually give up a request.</summary>
    public static readonly TimeSpan Portion = TimeSpan.FromSeconds(20);

    /// <summary>All names of the person, without those that somebody else got.</summary>
    public async Task<IReadOnlyList<Principal>> NamesOfAsync(Principal person, CancellationToken cancellationToken)
    {
        var names = new List<Principal> { person };
        if (await people.FindAsync(person, cancellationToken) is not { } known)
            return names;
        foreach (var name in known.Names.Select(held => held.Name).Distinct().Where(name => name != person))
        {
            if ((await people.FindAsync(name, cancellationToken))?.Id == known.Id)
                names.Add(name);
        }

        return names;
    }

    /// <summary>Calls <paramref name="visit"/> for each request in which the person occurs, until it returns false or time is up.</summary>
    /// <returns>Where the next portion begins; null after the last request.</returns>
    public async Task<Guid?> EachAsync(
        IReadOnlyList<Principal> names, Guid? after, TimeSpan limit, Func<PersonMatch, Task<bool>> visit,
        CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var position = after ?? Guid.Empty;
        List<Principal> namesAndLogins = [.. names.Union(await LoginsOfAsync(names[0], cancellationToken))];
        while (await ReadPageAsync(namesAndLogins, position, cancellationToken) is ({ } last, var found))
        {
            foreach (var request in found.GroupBy(one => one.Occurrence.ApprovalId).OrderBy(request => request.Key))
            {
                if (!await visit(await MatchOfAsync(request.Key, [.. request], cancellationToken)) || IsTimeUp())
                    return request.Key;
            }

            position = last;
            if (IsTimeUp())
                return position;
        }

        return null;

        bool IsTimeUp() => time.GetElapsedTime(started) >= (timeLimits ?? TimeLimits.Standard).Scale(limit);
    }

    /// <summary>A request may name its starter only by a login. A login that has become a user's name belongs to that user.</summary>
    private async Task<List<Principal>> LoginsOfAsync(Principal person, CancellationToken cancellationToken)
    {
        List<Principal> logins = [];
        foreach (var login in (await people.FindAsync(person, cancellationToken))?.Logins ?? [])
        {
            if (await people.ReadAsync(new PersonQuery(login), cancellationToken) is { Person: null, Permissions: null })
                logins.Add(login);
        }

        return logins;
    }

    /// <summary>All names have the same requests on a page, unless one was created in between.</summary>
    private async Task<(Guid? Last, List<(Principal Name, PersonOccurrence Occurrence)> Found)> ReadPageAsync(
        IReadOnlyList<Principal> names, Guid after, CancellationToken cancellationToken)
    {
        var found = new List<(Principal, PersonOccurrence)>();
        Guid? last = null;
        foreach (var name in names)
        {
            var page = await store.FindAsync(name, after, cancellationToken);
            found.AddRange(page.Approvals.Select(occurrence => (name, occurrence)));
            last = page.Last is { } end && !(last < end) ? end : last;
        }

        return (last, found);
    }

    private async Task<PersonMatch> MatchOfAsync(
        Guid id, List<(Principal Name, PersonOccurrence Occurrence)> found, CancellationToken cancellationToken)
    {
        var approval = (await approvals.FindAsync(id, cancellationToken))!;
        var current = found.FindAll(one => !one.Occurrence.IsOnlyInPayloads);
        var named = current.Where(one => one.Occurrence.IsNamed).Select(one => one.Name).ToList();
        var rows = named.Count > 0 ? await approvals.AuditAsync(id, 0, cancellationToken) : [];
        var part = current.Count == 0 ? PersonPart.Pseudonym
            : named.Count == 0 ? PersonPart.Recipient
            : approval is Approval.Decided { Erased: true } || named.Exists(name => Involvement.IsPartOf(approval, rows, name))
                ? PersonPart.Content
                : PersonPart.Listed;
        return new PersonMatch(approval, part, [.. found.Select(one => one.Name)]);
    }
}
