namespace Approvals.Storage.AdminLog;

internal static class AdminLogSql
{
    /// <summary>The condition that an entry is not older than a time. Entries are ordered by time, so no older ones are read.</summary>
    public static string Since(string time) =>
        $"position > coalesce((SELECT position FROM admin_log WHERE at < {time} ORDER BY position DESC LIMIT 1), 0)";
}
