using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds the warnings that follow from a policy alone, without the directory or its members.</summary>
public static class PolicyChecker
{
    /// <param name="policy">A policy that <see cref="PolicyValidator"/> has accepted.</param>
    public static IReadOnlyList<PolicyWarning> Check(NamedPolicy policy) =>
    [
        .. StageChecks.Of(policy)
            .Concat(StageGapCheck.Of(policy))
            .Concat(ComparisonChecks.Of(policy))
            .Concat(EmptyListCheck.Of(policy))
            .Concat(PartialMatchCheck.Of(policy))
            .Concat(SuspiciousValueCheck.Of(policy))
            .Concat(RangeCheck.Of(policy))
            .Concat(NobodyCheck.Of(policy))
            .Concat(UnenforcedForm(policy))
            .Concat(InputsWithoutDefault(policy))
            .Distinct(),
    ];

    private static IEnumerable<PolicyWarning> InputsWithoutDefault(NamedPolicy policy)
    {
        var terms = policy.Terms();
        var approvesAtTimeout = terms.TimeoutAction == TimeoutAction.Approve && terms.HasTimeout();
        var alwaysNeedsVotes = terms.Stages.Any(stage => stage.IsMandatory && stage.AlwaysApplies());
        var approvesAtOnce = !alwaysNeedsVotes && (terms.AutoApprove is not null || terms.Allowance is not null);
        if (!approvesAtOnce && (!approvesAtTimeout || alwaysNeedsVotes))
            yield break;
        foreach (var (index, input) in terms.Inputs.Index().Where(entry => entry.Item is { Required: true, Default: null }))
        {
            yield return new PolicyWarning(
                policy.Name,
                $"The input “{input.Name}” is required, but it has no value when a request is approved without a vote.",
                "Give the input a default.")
            {
                Code = PolicyWarningCodes.InputWithoutDefault,
                Path = $"inputs[{index}].default",
            };
        }
    }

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
