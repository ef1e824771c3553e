using System.Text.Json.Nodes;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;

namespace Approvals.Api.Scim;

/// <summary>Finds the people or groups that a client asks for, and answers with one page of them (RFC 7644, 3.4.2).</summary>
internal static class ScimList
{
    private const int ScanSize = 1_000;

    /// <param name="kind">Before the names of the store: <c>user:</c> or <c>group:</c>.</param>
    /// <param name="nameAttribute">The attribute that the store finds by its index.</param>
    /// <param name="find">Finds candidates for a comparison that only this kind of resource has, and returns null for others; null: there is none.</param>
    /// <param name="describe">Writes the resources as the filter sees them.</param>
    public static async Task<(IReadOnlyList<T> Items, long Total)> FindAsync<T>(
        IDirectoryStore<T> store, ScimQuery query, string kind, string nameAttribute, Func<ScimFilter.Comparison, Task<IReadOnlyList<T>?>>? find,
        Func<IReadOnlyList<T>, Task<IReadOnlyList<JsonObject>>> describe, CancellationToken cancellationToken)
        where T : class, IDirectoryEntry
    {
        if (query.Filter is not { } filter)
        {
            var page = await store.PageAsync(query.Skip, query.Count, cancellationToken);
            return (page.Items, page.Total);
        }

        var found = new List<T>();
        if (await CandidatesAsync() is { } few)
        {
            await AddMatchesAsync(few);
        }
        else
        {
            // No index helps, so every entry is compared. Only administrators ask, and a company's directory is not large.
            for (IReadOnlyList<T> next = await store.AfterAsync(null, ScanSize, cancellationToken); next.Count > 0; next = await store.AfterAsync(next[^1].Id, ScanSize, cancellationToken))
                await AddMatchesAsync(next);
        }

        return ([.. found.Skip((int)Math.Min(query.Skip, int.MaxValue)).Take(query.Count)], found.Count);

        async Task AddMatchesAsync(IReadOnlyList<T> entries)
        {
            var resources = await describe(entries);
            found.AddRange(entries.Where((_, at) => filter.Matches(resources[at])));
        }

        async Task<IReadOnlyList<T>?> CandidatesAsync()
        {
            foreach (var comparison in filter.Required.Where(comparison => comparison.Value is not null))
            {
                if (comparison.Path.Is(nameAttribute))
                    return Principal.TryParse(kind + comparison.Value, out var name) && await store.FindAsync(name, cancellationToken) is { } named ? [named] : [];
                if (comparison.Path.Is("externalId"))
                    return await store.FindAsync(comparison.Value!, cancellationToken);
                if (comparison.Path.Is("id"))
                    return Guid.TryParseExact(comparison.Value, "D", out var id) && await store.FindAsync(id, cancellationToken) is { } one ? [one] : [];
                if (find is not null && await find(comparison) is { } others)
                    return others;
            }

            return null;
        }
    }

    public static ScimAnswer Answer(IReadOnlyList<JsonObject> resources, long total, long skip = 0) => ScimAnswer.Ok(new JsonObject
    {
        ["schemas"] = new JsonArray("urn:ietf:params:scim:api:messages:2.0:ListResponse"),
        ["totalResults"] = total,
        ["startIndex"] = skip + 1,
        ["itemsPerPage"] = resources.Count,
        ["Resources"] = new JsonArray([.. resources]),
    });
}
