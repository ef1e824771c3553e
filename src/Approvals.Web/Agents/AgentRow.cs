using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Web.Agents;

/// <param name="Request">The pending request that is due first, or else the last decided request. Null if there is neither.</param>
/// <param name="Allowances">The number of active allowances.</param>
public sealed record AgentRow(Principal Agent, AgentProfile Profile, Approval? Request, int Allowances)
{
    public Principal? Owner => Principal.TryParse(Profile.Owner, out var owner) ? owner : null;
}
