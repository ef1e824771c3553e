using System.Data.Common;
using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;
using Approvals.Domain.Revoking;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Restores revocations from the audit log. After a rollback, version 0.1.0 drops the revocation from every state row that it rewrites.
/// </summary>
internal static class LostRevocations
{
    /// <summary>Runs at every start, not only with a migration, because on PostgreSQL it must wait until its index is built.</summary>
    public static async Task RestoreAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var revoked = connection.StreamAsync(
            """
            SELECT r.id, r.state, l.version, l.at, l.payload
            FROM approval_audit_log l JOIN approval_requests r ON r.id = l.approval_id
            WHERE l.type = 'revoked'
            ORDER BY l.approval_id, l.version DESC
            """,
            null,
            row => (Id: row.GetGuid(0), State: row.GetString(1), Lost: HasRevocation(row.GetString(1)) ? null : RevocationIn(row)),
            cancellationToken);
        var lost = await revoked.Where(approval => approval.Lost is not null).ToListAsync(cancellationToken);
        foreach (var (id, state, revocation) in lost.DistinctBy(approval => approval.Id))
        {
            var snapshot = JsonSerializer.Deserialize(state, DomainJson.Compact.ApprovalSnapshot)! with { Revocation = revocation };
            var restored = JsonSerializer.Serialize(snapshot, DomainJson.Compact.ApprovalSnapshot);
            await connection.ExecuteAsync(
                "UPDATE approval_requests SET state = @restored WHERE id = @id AND version = @Version",
                new { id, restored, snapshot.Version },
                cancellationToken);
        }
    }

    private static bool HasRevocation(string state) => JsonElement.Parse(state).Member("revocation").HasValue();

    private static Revocation RevocationIn(DbDataReader row)
    {
        var at = row.Time(3);
        if (row.IsDBNull(4))
            return new Revocation(Principal.User(Eraser.Placeholder), Reason: null, at);
        var revoked = (ApprovalEvent.Revoked)EventCodec.Read(row.GetGuid(0), row.GetInt32(2), at, row.GetString(4)).Event;
        return new Revocation(revoked.By, revoked.Reason, at);
    }
}
