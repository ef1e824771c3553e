using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

internal sealed class DisplayNames(SqlDatabase database) : IDisplayNames
{
    public async Task<IReadOnlyDictionary<Principal, string>> FindAsync(IEnumerable<Principal> principals, DateTimeOffset at, CancellationToken cancellationToken) =>
        (await database.Lists.QueryAsync(
            $"""
            SELECT h.name, p.display_name FROM name_holders h JOIN people p ON p.id = h.person_id
            WHERE h.name {database.Dialect.In("@names")} AND h.since <= @at AND p.display_name IS NOT NULL
            """,
            new { names = principals.Where(principal => principal.IsUser).Select(principal => principal.Text).ToArray(), at },
            row => KeyValuePair.Create(Principal.Parse(row.GetString(0)), row.GetString(1)), cancellationToken)).DistinctBy(pair => pair.Key).ToDictionary();
}
