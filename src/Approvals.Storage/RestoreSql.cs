using System.Data.Common;
using Approvals.Domain;

namespace Approvals.Storage;

/// <summary>Says whether an incomplete restore came after an event of the row <c>approval_requests r</c>.</summary>
internal static class RestoreSql
{
    /// <summary>
    /// The time of the first incomplete restore after the approval, or null. A held request counts from when it became ready, in case it
    /// was released while the restore was being recorded.
    /// </summary>
    /// <remarks>Adding 0 keeps the planner from searching the index of all positions for the minimum.</remarks>
    public const string AfterApproval = $"""
        CASE WHEN r.status = 'approved' AND {AnyRestore} THEN (
          SELECT min(s.at) FROM incomplete_restores s WHERE s.last_position >= (
            SELECT min(e.position + 0) FROM approval_audit_log e
            WHERE e.approval_id = r.id AND (e.type = 'decided' OR (e.type = 'held' AND e.at = r.ready_at)))) END
        """;

    /// <summary>The time of the latest incomplete restore after the request's creation, or null.</summary>
    public const string AfterCreation = $"""
        CASE WHEN {AnyRestore} THEN (
          SELECT max(s.at) FROM incomplete_restores s WHERE s.last_position >= (
            SELECT e.position FROM approval_audit_log e WHERE e.approval_id = r.id AND e.version = 1)) END
        """;

    /// <summary>Evaluated once per statement, so the journal is not read on a database that was never restored.</summary>
    public const string AnyRestore = "EXISTS (SELECT 1 FROM incomplete_restores)";

    /// <summary>The condition that a ready request was already ready before an incomplete restore.</summary>
    /// <param name="id">The column with the request's ID.</param>
    public static string WasReadyBefore(string id) => $"""
        CASE WHEN {AnyRestore} THEN (SELECT max(s.last_position) FROM incomplete_restores s) >= (
          SELECT coalesce(max(e.position + 0), 0) FROM approval_audit_log e WHERE e.approval_id = {id} AND e.type = 'held') ELSE false END
        """;

    /// <summary>Adds the result of <see cref="AfterApproval"/> in a column to a state.</summary>
    public static Approval WithRestore(Approval approval, DbDataReader row, int column) =>
        approval is Approval.Decided decided && !row.IsDBNull(column) ? decided with { RestoredAt = row.Time(column) } : approval;
}
