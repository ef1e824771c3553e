using Approvals.Application.Accounts;
using Approvals.Application.Callers;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Web.Accounts;

/// <summary>Reads one page of the people list. Roles and groups come from the same rules that apply to the person's votes.</summary>
internal sealed class PeopleReader(IPeopleList list, PersonDirectory directory, PermissionRules rules, ILocalAccountStore accounts, TimeProvider time)
{
    private const int PageSize = 50;

    public Task<PeopleTableModel> ReadAsync(HttpContext context)
    {
        var search = context.Request.Query["q"].ToString().Trim();
        var after = Principal.TryParse(context.Request.Query["after"], out var last) ? last.Text : "";
        return ReadAsync(search, after, context.RequestAborted);
    }

    /// <param name="after">The last name of the previous page, or an empty string.</param>
    public async Task<PeopleTableModel> ReadAsync(string search, string after, CancellationToken cancellationToken)
    {
        // Names are stored folded, and text that is not a valid name matches none.
        var found = search.Length == 0 ? await list.ListAsync("", after, PageSize + 1, cancellationToken)
            : Principal.TryParse("user:" + search, out var folded) ? await list.ListAsync(folded.Name, after, PageSize + 1, cancellationToken)
            : [];
        var rows = new List<PersonRow>();
        foreach (var person in found.Take(PageSize))
            rows.Add(await RowOfAsync(person, cancellationToken));
        var next = found.Count > PageSize ? "/people" + QueryString.Create("after", rows[^1].Person.Name.Text).Add("q", search) : null;
        var first = after.Length == 0 ? null : "/people" + QueryString.Create("q", search);
        return new PeopleTableModel(rows, search, next, time.GetUtcNow()) { First = first };
    }

    private async Task<PersonRow> RowOfAsync(ListedPerson person, CancellationToken cancellationToken)
    {
        if (person.Source == PersonSource.Local && await accounts.FindAsync(person.Name, cancellationToken) is { } account)
            return new PersonRow(person, [], account.Status, account.Roles, account.Groups) { SignedInAt = account.SignedInAt, SignedOutAt = null };
        var access = await directory.ReadAsync(new PersonQuery(person.Name), cancellationToken);
        var (rights, seen) = (rules.StandingRightsOf(person.Name, access), access.Permissions);
        var status = access.Person is { IsActive: false } ? AccountStatus.Deactivated : AccountStatus.Active;
        return new PersonRow(person, [.. access.Person?.NamesNow.Where(name => name != person.Name) ?? []], status, rights?.Roles ?? Roles.None, [.. rights?.Groups ?? Enumerable.Empty<Principal>()])
        {
            SignedInAt = seen?.SignedInAt,
            SignedOutAt = seen?.SignedOutAt,
        };
    }
}
