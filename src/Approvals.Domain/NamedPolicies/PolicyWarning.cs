namespace Approvals.Domain.NamedPolicies;

/// <summary>A valid policy setting that probably does not do what the operator intends.</summary>
/// <param name="Policy">The name of the policy.</param>
/// <param name="Problem">One or more sentences.</param>
/// <param name="Remedy">A sentence that says what to change.</param>
public sealed record PolicyWarning(string Policy, string Problem, string Remedy)
{
    /// <summary>The stable name of this kind of warning, such as <c>stage-can-be-skipped</c>.</summary>
    public string Code { get; init; } = "";

    /// <summary>The field that the warning is about, such as <c>stages[1].when</c>.</summary>
    public string Path { get; init; } = "";
}
