using Approvals.Domain.Requests;
using Approvals.Web.Components;

namespace Approvals.Web.PolicyEditor;

/// <summary>One stage in the policy form, as typed.</summary>
/// <param name="Approvers">See <see cref="PrincipalLines"/>.</param>
public sealed record StageFields(string Name, string Approvers, string Min)
{
    public static StageFields Empty { get; } = new("", "", "");

    public static StageFields Of(string? name, RuleSpec? rule) => new(name ?? "", PrincipalLines.Text(rule?.From), $"{rule?.Min}");
}
