namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds the warnings that follow from a policy alone, without the directory or its members.</summary>
public static class PolicyChecker
{
    /// <param name="policy">A policy that <see cref="PolicyValidator"/> has accepted.</param>
    public static IReadOnlyList<PolicyWarning> Check(NamedPolicy policy) =>
    [
        .. StageChecks.Of(policy)
            .Concat(ComparisonChecks.Of(policy))
            .Concat(EmptyListCheck.Of(policy))
            .Concat(PrefixCheck.Of(policy))
            .Concat(UnenforcedForm(policy))
            .Distinct(),
    ];

    private static IEnumerable<PolicyWarning> UnenforcedForm(NamedPolicy policy)
    {
        if (policy.Document is not { Form.Count: > 0, EnforceForm: not true })
            yield break;
        yield return new PolicyWarning(
            policy.Name,
            "Only the New request page checks the form. A request through the API can omit a required field, "
            + "or send a value that the form does not offer and that the conditions do not expect.",
            "Set enforceForm to true.")
        {
            Code = PolicyWarningCodes.FormNotEnforced,
            Path = "enforceForm",
        };
    }
}
