using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Application.Allowances;

/// <summary>Lists the active allowances of all requesters, for operators and auditors.</summary>
public sealed class ActiveAllowances(IAllowances store, IApprovalReader reader, AllowanceService allowances)
{
    /// <returns>The approvals that granted them. The allowance that expires first comes first.</returns>
    public async Task<IReadOnlyList<Approval.Decided>> AllAsync(CancellationToken cancellationToken)
    {
        var ids = await store.OpenAsync(cancellationToken);
        var open = await Task.WhenAll(ids.Select(id => reader.FindAsync(id, cancellationToken)));
        var active = await allowances.SelectInForceAsync(open.OfType<Approval.Decided>(), cancellationToken);
        return [.. active.OrderBy(approval => approval.Allowance!.Until)];
    }
}
