namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Why a value probably does not mean what its author intends.</summary>
/// <param name="Problem">The rest of a sentence whose subject is the value.</param>
/// <param name="Remedy">One or more sentences that say what to change.</param>
internal sealed record Doubt(string Problem, string Remedy);
