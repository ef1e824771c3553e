using System.Data.Common;
using Approvals.Domain.Search;

namespace Approvals.Storage;

/// <summary>Whether all search words follow the rules of this version (<see cref="SearchWords.Version"/>).</summary>
internal static class SearchIndexState
{
    /// <summary>An index from a newer version is complete, because the newer nodes use it while this one restarts.</summary>
    public static async Task<bool> IsIncompleteAsync(DbConnection connection, CancellationToken cancellationToken) =>
        (await connection.QueryAsync(
            "SELECT 1 FROM approval_search_version WHERE version < @Version OR EXISTS (SELECT 1 FROM search_rebuild)",
            new { SearchWords.Version }, row => row.GetInt32(0), cancellationToken)).Count > 0;

    public static Task MarkCompleteAsync(DbConnection connection, CancellationToken cancellationToken) => connection.ExecuteAsync(
        "UPDATE approval_search_version SET version = @Version; DELETE FROM search_rebuild WHERE version <= @Version",
        new { SearchWords.Version }, cancellationToken);
}
