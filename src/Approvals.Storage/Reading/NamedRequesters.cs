using System.Data.Common;
using Approvals.Domain.Principals;
using Approvals.Domain.Search;

namespace Approvals.Storage.Reading;

/// <summary>Finds users by their full names for a search. The search index omits full names, which can be changed or erased.</summary>
internal static class NamedRequesters
{
    /// <summary>Like the rows of a list, this ignores a user name that has passed to another person.</summary>
    /// <returns>The principals for each of the search's <see cref="SearchWords.Prefixes"/>; null if there are no words.</returns>
    public static async Task<ILookup<string, string>?> FindAsync(
        DbConnection connection, SqlDialect dialect, IReadOnlyList<string> words, CancellationToken cancellationToken)
    {
        if (words.Count == 0)
            return null;
        var prefixes = words.SelectMany(SearchWords.Prefixes).ToArray();
        // SQL cannot ignore accents, so it rules out only ASCII names.
        var mayMatch = dialect.Either(
            postgres: """strpos(lower(p.display_name COLLATE "C"), item.value) > 0""",
            sqlite: "instr(lower(p.display_name), item.value) > 0");
        var people = await connection.QueryAsync(
            $"""
            SELECT h.name, p.display_name FROM people p CROSS JOIN name_holders h
            WHERE h.person_id = p.id AND h.since <= @Always
              AND (octet_length(p.display_name) > length(p.display_name)
                OR EXISTS (SELECT 1 FROM {dialect.Items("@prefixes")} WHERE {mayMatch}))
            """,
            new { prefixes, HeldName.Always },
            row => (Name: row.GetString(0), Words: SearchWords.Of(row.GetString(1), null)),
            cancellationToken);
        var matches =
            from prefix in prefixes
            from person in people
            where person.Words.Any(word => word.StartsWith(prefix, StringComparison.Ordinal))
            select (Prefix: prefix, person.Name);
        return matches.ToLookup(match => match.Prefix, match => match.Name, StringComparer.Ordinal);
    }
}
