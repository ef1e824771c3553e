using Approvals.Domain;

namespace Approvals.Web.Allowances;

/// <param name="InForce">The one that ends first at the beginning.</param>
public sealed record AllowancesModel(IReadOnlyList<Approval.Decided> InForce, DateTimeOffset Now);
