using Approvals.Application.People;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.NamedPolicies;

/// <summary>Finds stages that could block a request, and conditional stages that a request could pass without their approvers.</summary>
public static class StageWarnings
{
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public static async Task<IReadOnlyList<PolicyWarning>> FindAsync(
        IEnumerable<NamedPolicy> policies, IMembershipReader members, CancellationToken cancellationToken)
    {
        var warnings = new List<PolicyWarning>();
        foreach (var policy in policies)
        {
            var terms = policy.Terms();
            foreach (var (index, stage) in terms.Stages.Index())
            {
                var name = stage.Name is null ? $"Stage {index + 1}" : $"Stage “{stage.Name}”";
                if (await ShortageAsync(stage, members, cancellationToken) is { } shortage)
                    warnings.Add(new(policy.Name, $"{name} {shortage}. Requests can get stuck.", "Add or invite approvers, or lower the quorum. Users become known when they sign in or arrive through SCIM."));
                if (stage.When is not null)
                    warnings.AddRange(Bypasses(policy.Name, name, stage, terms));
            }
        }

        return warnings;
    }

    /// <summary>Checks each rule, and then all rules together, because a vote counts toward one rule only.</summary>
    private static async Task<string?> ShortageAsync(Stage stage, IMembershipReader members, CancellationToken cancellationToken)
    {
        var combined = new Rule(stage.Rules.Any(rule => rule.IsAnyone) ? [] : [.. stage.Rules.SelectMany(rule => rule.From).Distinct()], stage.Rules.Sum(rule => rule.Min));
        foreach (var rule in stage.Rules.Count == 1 ? stage.Rules : [.. stage.Rules, combined])
        {
            var known = rule.From.Count(principal => principal.Kind == PrincipalKind.Service)
                + await members.CountApproversAsync(rule.From, atMost: rule.Min, cancellationToken);
            if (known < rule.Min)
            {
                return $"needs {rule.Min} {(rule.Min == 1 ? "approval" : "approvals")}{(rule.IsAnyone ? "" : $" from {string.Join(", ", rule.From)}")}, "
                    + $"but has {(known == 0 ? "no" : $"only {known}")} known active {(known == 1 ? "member" : "members")}";
            }
        }

        return null;
    }

    private static IEnumerable<PolicyWarning> Bypasses(string policy, string name, Stage stage, ApprovalRequest terms)
    {
        if (terms is { TimeoutAction: TimeoutAction.Approve, TimeoutMs: not null })
            yield return new(policy, $"{name} is conditional, but a timeout approves the request without it.", "Set timeoutAction to reject.");
        var outsiders = terms.Escalation.SelectMany(level => level.To).Where(target => !stage.Rules.All(rule => rule.IsAnyone || rule.From.Contains(target))).Distinct().ToList();
        if (outsiders.Count > 0)
        {
            yield return new(
                policy, $"{name} is conditional, but after an escalation {string.Join(", ", outsiders)} can approve it.", "Escalate only to approvers whom you trust with every stage.");
        }
    }
}
