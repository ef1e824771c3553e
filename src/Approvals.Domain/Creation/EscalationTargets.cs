using System.Text.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Keeps a condition or a fallback from turning an approver of one alternative into an escalation target for the others.</summary>
internal static class EscalationTargets
{
    /// <summary>Removes the targets that a written stage with alternatives names, unless the resolved stage ignores them.</summary>
    /// <param name="written">The request with all stages and rules of its policy.</param>
    /// <param name="resolved">The same request after its conditions, lookups and fallbacks.</param>
    public static ApprovalRequest Restrict(ApprovalRequest written, ApprovalRequest resolved)
    {
        if (resolved.Escalation.Count == 0 || written.Stages.All(stage => stage.AnyOf is null))
            return resolved;
        var context = written.Context.Parse();
        var stages = resolved.PolicyPositions().Zip(resolved.Stages).ToList();
        var levels = resolved.Escalation.Select(level => level with { To = [.. level.To.Where(target => !WouldBePromoted(target))] });
        return resolved with { Escalation = [.. levels.Where(level => level.To.Count > 0)] };

        bool WouldBePromoted(Principal target) => stages.Exists(stage =>
            written.Stages[stage.First] is { AnyOf: not null, IsMandatory: false } original
            && original.Rules.Any(rule => Names(rule, target, context))
            && !stage.Second.IgnoresEscalationOf([target]));
    }

    /// <summary>A lookup whose value is missing can mean any group of its form.</summary>
    private static bool Names(Rule rule, Principal target, JsonElement context) => rule.From.Contains(target)
        || (rule.Lookups ?? []).Any(lookup =>
            lookup.Pointer is not null && (lookup.GroupIn(context) is { } group ? group == target : lookup.ValueIn(target) is not null));
}
