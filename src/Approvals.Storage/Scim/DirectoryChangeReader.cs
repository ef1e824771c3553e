using Approvals.Application.Scim;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Scim;

internal sealed class DirectoryChangeReader(SqlDatabase database) : IDirectoryChanges
{
    /// <summary>How long rows say that somebody or something was removed.</summary>
    public static readonly TimeSpan KeepFor = TimeSpan.FromDays(1);

    public async Task<DirectoryChanges> ReadAsync(long? since, CancellationToken cancellationToken)
    {
        // Read first. What is committed during the other queries may be in their results, and is returned again by the next read.
        var position = (await database.Background.QueryAsync("SELECT coalesce(max(value), 0) FROM directory_position", null, row => row.GetInt64(0), cancellationToken))[0];
        if (position == since)
            return new DirectoryChanges(position);
        var from = new { since = since ?? -1 };
        // Everything may be much, so it gets more time than the usual limit.
        var pool = since is null ? database.Unlimited : database.Background;
        var users = await pool.QueryAsync("SELECT id, person_id FROM directory_users WHERE version > @since", from, row => (row.GetGuid(0), row.GetGuid(1)), cancellationToken);
        var groups = await pool.QueryAsync(
            "SELECT id, name, external_id FROM directory_groups WHERE version > @since", from, row => (row.GetGuid(0), Principal.Parse(row.GetString(1)), row.TextOrNull(2)), cancellationToken);
        var members = await pool.QueryAsync(
            "SELECT group_id, user_id, removed_at IS NULL FROM directory_members WHERE version > @since", from, row => (row.GetGuid(0), row.GetGuid(1), row.GetBoolean(2)), cancellationToken);
        var deleted = since is null ? [] : await pool.QueryAsync("SELECT id FROM directory_deletions WHERE version > @since", from, row => row.GetGuid(0), cancellationToken);
        return new DirectoryChanges(position) { Users = users, Groups = groups, Members = members, Deleted = deleted };
    }
}
