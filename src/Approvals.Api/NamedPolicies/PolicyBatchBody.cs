using System.ComponentModel.DataAnnotations;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.NamedPolicies;

/// <param name="Policies">The policies by name. Null deletes a policy.</param>
public sealed record PolicyBatchBody([property: Required] IReadOnlyDictionary<string, PolicyDocument?>? Policies) : IRequestBody
{
    private const int MaxPolicies = 1_000;

    /// <summary>The file that each policy is applied from, by the name of the policy. The policy's page shows it.</summary>
    public IReadOnlyDictionary<string, string?>? Sources { get; init; }

    public void Check(ValidationErrors errors)
    {
        errors.Add("policies", $"Must have 1 to {MaxPolicies} policies.", when: Policies is not { Count: > 0 and <= MaxPolicies });
        var wanted = $"Each name must have 1 to {PolicyValidator.MaxName} lowercase letters, digits, periods, underscores, or hyphens.";
        errors.Add("policies", wanted, when: Policies?.Keys.All(PolicyValidator.IsName) == false);
        foreach (var source in Sources?.Values ?? [])
            TextRules.OneLine(errors, "sources", source, TextRules.MaxRemark);
    }

    internal List<PolicyEdit> ToEdits() =>
        [.. Policies!.Select(policy => new PolicyEdit(policy.Key, policy.Value, Sources?.GetValueOrDefault(policy.Key)))];
}
