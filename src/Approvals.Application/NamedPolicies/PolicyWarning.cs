namespace Approvals.Application.NamedPolicies;

/// <summary>A valid policy setting that probably does not do what the operator intends.</summary>
/// <param name="Policy">The name of the policy.</param>
/// <param name="Problem">One or more sentences.</param>
/// <param name="Remedy">A sentence that says what to change.</param>
public sealed record PolicyWarning(string Policy, string Problem, string Remedy);
