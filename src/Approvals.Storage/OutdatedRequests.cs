using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Domain;

namespace Approvals.Storage;

/// <summary>A request is outdated if an older version may have written its state, and this version has not compared it since.</summary>
internal static class OutdatedRequests
{
    /// <summary>The condition that the request <c>r</c> is outdated.</summary>
    public const string Condition = """
        (coalesce((SELECT r.id > s.after_id FROM state_rebuild s WHERE s.last_id >= r.id ORDER BY s.last_id LIMIT 1), false)
          OR (SELECT o.approval_id FROM outdated_requests o WHERE o.approval_id = r.id) IS NOT NULL)
        """;

    /// <summary>
    /// Derives the states from the journal, and writes nothing. A request keeps its stored state if it is erased, or if its hash chain
    /// does not verify.
    /// </summary>
    public static async Task<Dictionary<Guid, Approval>> DeriveAsync(
        DbConnection connection, SqlDialect dialect, IReadOnlyList<Approval> stored, CancellationToken cancellationToken)
    {
        var derived = new Dictionary<Guid, Approval>();
        if (stored.Count == 0)
            return derived;
        var chains = await JournalRows.ReadAsync(connection, dialect, [.. stored.Select(state => state.Id)], cancellationToken);
        foreach (var state in stored)
        {
            // Another commit can follow between the two queries.
            var rows = chains[state.Id].Take(state.Version).ToList();
            if (Derivation.Of(state.Id, rows, (state.Version, state.HeadHash)).With(state.RecentCommands).Entry is { } entry)
                derived[state.Id] = entry.After;
        }

        return derived;
    }

    /// <summary>Records that the requests are up to date. The transaction must have locked them.</summary>
    public static Task RemoveAsync(DbConnection connection, SqlDialect dialect, Guid[] ids, CancellationToken cancellationToken) =>
        connection.ExecuteAsync($"DELETE FROM outdated_requests WHERE approval_id {dialect.In("@ids")}", new { ids }, cancellationToken);

    /// <summary>Records why a request stays outdated. The transaction must have locked it.</summary>
    public static Task AddFaultAsync(DbConnection connection, Guid id, string fault, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(
            """
            INSERT INTO outdated_requests (approval_id, fault) VALUES (@id, @fault)
            ON CONFLICT (approval_id) DO UPDATE SET fault = excluded.fault
            """,
            new { id, fault }, cancellationToken);
}
