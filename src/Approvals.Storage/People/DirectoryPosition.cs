using System.Data.Common;

namespace Approvals.Storage.People;

/// <summary>Numbers the changes of the directory. The numbers are the versions of users and groups.</summary>
internal static class DirectoryPosition
{
    /// <summary>How long the rows of removed members are kept.</summary>
    public static readonly TimeSpan KeepRemovalsFor = TimeSpan.FromDays(1);

    /// <summary>
    /// Begins a change. It locks the position until the end of the transaction, so changes are committed in the order of their numbers, and who has read up to
    /// one number has missed none before it.
    /// </summary>
    public static async Task<long> NextAsync(DbConnection connection, CancellationToken cancellationToken) =>
        (await connection.QueryAsync(
            "INSERT INTO directory_position (id, value) VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET value = directory_position.value + 1 RETURNING value",
            null, row => row.GetInt64(0), cancellationToken))[0];
}
