using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Application.Allowances;

/// <summary>Lists the active allowances of all requesters, for operators and auditors.</summary>
public sealed class ActiveAllowances(IAllowances store, IApprovalReader reader, AllowanceService allowances)
{
    /// <returns>The approvals that granted them. The allowance that expires first comes first.</returns>
    public async Task<IReadOnlyList<Approval.Decided>> AllAsync(CancellationToken cancellationToken)
    {
        var active = new List<Approval.Decided>();
        foreach (var id in await store.OpenAsync(cancellationToken))
        {
            if (await reader.FindAsync(id, cancellationToken) is Approval.Decided approval && await allowances.IsInForceAsync(approval, cancellationToken))
                active.Add(approval);
        }

        return [.. active.OrderBy(approval => approval.Allowance!.Until)];
    }
}
