using System.Data;
using System.Data.Common;
using Approvals.Domain;

namespace Approvals.Storage.Deliveries;

/// <summary>Restores each approval once, because several rows have its state. Returns null for what this version does not understand.</summary>
internal sealed class RestoredApprovals
{
    private readonly Dictionary<Guid, Approval?> approvals = [];

    public Approval? Of(DbDataReader row)
    {
        var id = row.GetGuid("approval_id");
        return approvals.TryGetValue(id, out var known) ? known : approvals[id] = StateRow.TryRestore(
            id, row.GetString("request"), row.GetString("state"), row.TextOrNull("comments"), row.TextOrNull("remarks"));
    }
}
