using Approvals.Storage.Starting;

namespace Approvals.Storage.Backups;

/// <summary>Finds the runs that hold a concurrency group although the backup lacks their requests.</summary>
internal static class LostRuns
{
    public static async Task<IReadOnlyList<Guid>> FindAsync(SqlDatabase restored, CancellationToken cancellationToken)
    {
        var groups = await restored.Unlimited.QueryAsync($"{StartGroups.Select} WHERE is_held", null, StartGroups.Read, cancellationToken);
        var ids = groups.SelectMany(group => group.Running).Select(running => running.Id).ToArray();
        var present = await restored.Unlimited.QueryAsync(
            $"SELECT id FROM approval_requests WHERE id {restored.Dialect.In("@ids")}",
            new { ids }, row => row.GetGuid(0), cancellationToken);
        return [.. ids.Except(present)];
    }
}
