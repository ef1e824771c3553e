using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain;

/// <summary>Pending requests that are never stored, and that show whether the stages of a policy can be met.</summary>
public static class StageTrials
{
    /// <summary>One request for each part of each stage, because conditional stages and rules may never apply together.</summary>
    public static IEnumerable<Approval> Of(NamedPolicy policy, Func<Guid> newId, DateTimeOffset now)
    {
        var terms = TermsOf(policy);
        return terms.Stages.SelectMany(PartsOf).Select(stage => Pending(newId(), terms with { Stages = [stage] }, now));
    }

    /// <summary>The stages that a request can need together: the unconditional stages, alone and with each conditional stage.</summary>
    /// <returns>Each request, with the lookups that it assumes to find nobody.</returns>
    public static IEnumerable<(Approval Trial, IReadOnlyList<Lookup> Lookups)> Combined(NamedPolicy policy)
    {
        var terms = TermsOf(policy);
        var stages = terms.Stages.Where(stage => CertainPartOf(stage) is not null).ToList();
        foreach (var condition in stages.Select(stage => stage.When).Prepend(null).Distinct())
        {
            var together = stages.FindAll(stage => stage.When is null || stage.When == condition);
            if (together.Count < 2)
                continue;
            var rules = together.SelectMany(stage => stage.Rules).Where(rule => rule.When is null);
            var lookups = rules.SelectMany(rule => rule.Lookups ?? []).Distinct().ToList();
            var request = terms with { Stages = together.ConvertAll(stage => CertainPartOf(stage)! with { When = null }) };
            yield return (Pending(Guid.Empty, request, Reachability.TrialTime), lookups);
        }
    }

    /// <summary>The unconditional rules of a policy's stage, and each conditional rule that some request could depend on.</summary>
    public static IEnumerable<Stage> PartsOf(Stage stage)
    {
        var certain = CertainPartOf(stage);
        var conditional = stage.Rules.Where(rule => rule.When is not null).Select(rule => stage.WithSets([[Certain(rule)]]));
        return certain is null ? conditional : conditional.Prepend(certain);
    }

    /// <summary>The stage without its conditional rules; null if one of its sets has no other rules.</summary>
    internal static Stage? CertainPartOf(Stage stage)
    {
        var sets = stage.Sets().Select(rules => rules.Where(rule => rule.When is null).Select(Certain).ToList()).ToList();
        return sets.Exists(rules => rules.Count == 0) ? null : stage.WithSets(sets);
    }

    internal static Approval.Pending Pending(Guid id, ApprovalRequest request, DateTimeOffset now) => new()
    {
        Id = id,
        Request = request,
        Version = 1,
        Revision = 1,
        CreatedAt = now,
        UpdatedAt = now,
        HeadHash = "",
    };

    private static ApprovalRequest TermsOf(NamedPolicy policy) =>
        policy.Terms() with { Requester = ServerNames.Server, Initiator = null, Policy = policy.Reference };

    /// <summary>
    /// A lookup can always find nothing, so its fallback must be enough. Otherwise the approvers or their fallback must be.
    /// </summary>
    private static Rule Certain(Rule rule) => new([.. rule.Lookups is null ? rule.Named().Distinct() : rule.Fallback ?? []], rule.Min);
}
