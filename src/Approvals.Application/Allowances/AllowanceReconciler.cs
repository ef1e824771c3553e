using Approvals.Application.Changes;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Allowances;

namespace Approvals.Application.Allowances;

/// <summary>
/// Records the end of allowances whose granters have lost the say, so that they stay ended when the rights come back. Because rights are lost in many ways (a newer credential, a sign-out, the
/// company's directory), we look regularly instead of being told by each.
/// </summary>
public sealed class AllowanceReconciler(IAllowances store, IApprovalReader reader, AllowanceService allowances) : IReconciler
{
    /// <summary>Each is read once, because the votes of a decided approval do not change.</summary>
    private Dictionary<Guid, Approval.Decided> known = [];

    public string Name => "allowances";

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        var ids = await store.OpenAsync(cancellationToken);
        var reads = ids.Select(async id => known.GetValueOrDefault(id) ?? await reader.FindAsync(id, cancellationToken));
        var open = (await Task.WhenAll(reads)).OfType<Approval.Decided>().ToDictionary(approval => approval.Id);
        known = open;
        if (open.Count == 0)
            return;
        foreach (var restored in await store.RestoredAsync(cancellationToken))
            await allowances.EndAsync(restored, AllowanceEnd.Restore, cancellationToken);
        await allowances.EndWithoutSayAsync(open.Values, cancellationToken);
    }
}
