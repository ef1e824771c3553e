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
    private readonly Dictionary<string, Approval> retained = new(StringComparer.Ordinal);

    /// <summary>Keeps the recent states of these approvals, because later commits can displace them while the query runs.</summary>
    /// <returns>Their head hashes. A row with one of them needs no request and state.</returns>
    public string[] Retain(IEnumerable<Guid> ids)
    {
        foreach (var id in ids)
        {
            if (recent?.Find(id) is { } state)
                retained[state.HeadHash] = state;
        }

        return [.. retained.Keys];
    }

    public Approval? Of(DbDataReader row)
    {
        var id = row.GetGuid("approval_id");
        return approvals.TryGetValue(id, out var known) ? known : approvals[id] = Committed(id, row) ?? StateRow.TryRestore(
            id, row.GetString("request"), row.GetString("state"), row.TextOrNull("comments"), row.TextOrNull("remarks"));
    }

    private Approval? Committed(Guid id, DbDataReader row)
    {
        if (recent is null)
            return null;
        var head = row.GetString("head_hash");
        var state = retained.GetValueOrDefault(head) ?? recent.Find(id);
        if (state?.HeadHash != head)
            return null;
        // Nothing else needs a decided state, and keeping it would make garbage collections slower.
        if (state is Approval.Decided)
            recent.Remove(state);
        return state;
    }
}
