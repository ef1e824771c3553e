namespace Approvals.Domain.NamedPolicies;

/// <summary>A valid policy setting that probably does not do what the operator intends.</summary>
/// <param name="Policy">The name of the policy.</param>
/// <param name="Problem">One or more sentences.</param>
/// <param name="Remedy">A sentence that says what to change.</param>
public sealed record PolicyWarning(string Policy, string Problem, string Remedy)
{
    /// <summary>One of the <see cref="PolicyWarningCodes"/>.</summary>
    public required string Code { get; init; }

    /// <summary>The field that the warning is about, such as <c>stages[1].when</c>. Empty if it is about no single field.</summary>
    public required string Path { get; init; }

    public PolicyWarningView ToView() => new(Code, Path, $"{Problem} {Remedy}");
}
