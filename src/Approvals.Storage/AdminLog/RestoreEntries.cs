using Approvals.Domain.Audit;

namespace Approvals.Storage.AdminLog;

/// <summary>Reads the entries of the type <see cref="AdminChain.RestoreType"/>.</summary>
internal static class RestoreEntries
{
    public const string Subject = "database:main";

    public const string Sql = $"SELECT payload FROM admin_log WHERE subject = '{Subject}' AND type = '{AdminChain.RestoreType}'";

    /// <summary>True if more restores began than were completed.</summary>
    public static bool HasIncomplete(IEnumerable<string> payloads) =>
        payloads.Sum(payload => (bool)AdminPayload.Parse(payload).After!["complete"]! ? -1 : 1) > 0;
}
