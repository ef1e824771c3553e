using System.Data;
using System.Data.Common;
using Approvals.Application.Changes;
using Approvals.Domain;

namespace Approvals.Storage.Deliveries;

/// <summary>Restores each approval once, because several rows have its state. Returns null for what this version does not understand.</summary>
/// <param name="recent">States that need no parsing if the row's <c>head_hash</c> confirms them.</param>
internal sealed class RestoredApprovals(RecentCommits? recent = null)
{
    private readonly Dictionary<Guid, Approval?> approvals = [];

    public Approval? Of(DbDataReader row)
    {
        var id = row.GetGuid("approval_id");
        return approvals.TryGetValue(id, out var known) ? known : approvals[id] = Committed(id, row) ?? StateRow.TryRestore(
            id, row.GetString("request"), row.GetString("state"), row.TextOrNull("comments"), row.TextOrNull("remarks"));
    }

    private Approval? Committed(Guid id, DbDataReader row)
    {
        if (recent?.Find(id) is not { } state || state.HeadHash != row.GetString("head_hash"))
            return null;
        // Nothing else needs a decided state, and keeping it would make garbage collections slower.
        if (state is Approval.Decided)
            recent.Remove(state);
        return state;
    }
}
