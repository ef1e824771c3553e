using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Web.Groups;

/// <summary>One place where a policy names a group.</summary>
/// <param name="Role">What the members are in the policy, such as <c>approvers</c>.</param>
/// <param name="Pattern">A principal, or a prefix that ends with <c>*</c>.</param>
public sealed record PolicyUse(string Policy, string Role, string Pattern)
{
    private const string Requesters = "requesters";

    /// <summary>Null if the policy names a prefix.</summary>
    public Principal? Group => !IsPrefix && Principal.TryParse(Pattern, out var group) ? group : null;

    private bool IsPrefix => Role == Requesters && Pattern.EndsWith('*');

    public static IEnumerable<PolicyUse> In(NamedPolicy policy)
    {
        var terms = policy.Terms();
        return terms.NamedInRules().Select(name => new PolicyUse(policy.Name, "approvers", name.Text))
            .Concat(terms.Escalation.SelectMany(level => level.To).Select(name => new PolicyUse(policy.Name, "escalation", name.Text)))
            .Concat((policy.Document.Requesters ?? []).OfType<string>().Select(text => new PolicyUse(policy.Name, Requesters, text)))
            .Where(use => use.Pattern.StartsWith("group:", StringComparison.OrdinalIgnoreCase))
            .Distinct();
    }

    public bool Matches(Principal group) =>
        IsPrefix ? PrincipalPattern.TryParse(Pattern, out var prefix) && prefix.Matches(group) : Group == group;
}
