using Approvals.Application.Audit;

namespace Approvals.Web.Audit;

/// <param name="Roots">The newest signed roots, the newest first.</param>
/// <param name="Faults">What is wrong with the stored roots.</param>
public sealed record AuditModel(int Count, IReadOnlyList<AuditRoot> Roots, IReadOnlyList<string> Faults);
