using System.Text.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Creation;

/// <summary>Resolves the lookups of a new request, and applies the fallbacks that it needs.</summary>
internal sealed class ApproverLookups
{
    /// <summary>Each attempt checks the whole request, so their number is limited.</summary>
    private const int MaxJointAttempts = 20;

    private readonly ApprovalRequest request;
    private readonly KnownApprovers known;
    private readonly ApprovalRequest trusted;
    private readonly Dictionary<Rule, ApproverSource> sources = new(ReferenceEqualityComparer.Instance);

    private ApproverLookups(ApprovalRequest request, Starters? starters)
    {
        this.request = request;
        known = starters?.Approvers ?? KnownApprovers.Assumed;
        trusted = WithVerifiedStarters(request, starters);
    }

    /// <param name="request">A request that has only the stages and rules that apply.</param>
    public static ApprovalRequest Resolve(ApprovalRequest request, Starters? starters) =>
        request.Policy is not null && request.Stages.Any(stage => stage.Rules.Any(rule => rule.Fallback is not null))
            ? new ApproverLookups(request, starters).Resolve()
            : request;

    /// <summary>A requester can name anyone as the initiator, and must not be able to replace an approver in that way.</summary>
    private static ApprovalRequest WithVerifiedStarters(ApprovalRequest request, Starters? starters) => request with
    {
        Initiator = starters?.VerifiedInitiator,
        InitiatorPerson = starters?.VerifiedInitiator is null ? null : request.InitiatorPerson,
        OtherStarters = [.. starters?.VerifiedNames() ?? []],
        Escalation = [],
    };

    private ApprovalRequest Resolve()
    {
        var context = request.Context.Parse();
        foreach (var (position, stage) in request.PolicyPositions().Zip(request.Stages))
        {
            foreach (var rule in stage.Rules.Where(rule => rule.Fallback is not null))
                ResolveAlone(rule, position, context);
        }

        ResolveTogether();
        List<ApproverSource> recorded = [.. sources.Values.Where(source => source.Lookups.Count > 0 || source.Fallback is not null)];
        var routing = recorded.Count == 0 ? request.Routing : (request.Routing ?? new([], [])) with { Sources = recorded };
        return request with { Stages = Stages(), Routing = routing };
    }

    private void ResolveAlone(Rule rule, int position, JsonElement context)
    {
        List<LookupResult> results = [.. (rule.Lookups ?? []).Select(lookup => new LookupResult(lookup.Text, Find(lookup, context)))];
        var source = sources[rule] = new ApproverSource(position, rule.From, results);
        if (results.Exists(result => result.Found is null) || Missing([new Stage(null, [Resolved(rule)])]) > 0)
            sources[rule] = source with { Fallback = rule.Fallback };
    }

    /// <summary>Finds a rule whose approvers are needed for another rule too, such as a manager who is also the CFO.</summary>
    private void ResolveTogether()
    {
        if (request.Stages.All(stage => stage.AnyOf is null) && Missing(Stages()) == 0)
            return;
        foreach (var (rule, source) in sources.Where(entry => entry.Value.Fallback is null).Take(MaxJointAttempts).ToList())
        {
            var missing = Missing(StagesThrough(rule));
            if (missing == 0)
                continue;
            sources[rule] = source with { Fallback = rule.Fallback };
            if (Missing(StagesThrough(rule)) >= missing)
                sources[rule] = source;
        }
    }

    private Principal? Find(Lookup lookup, JsonElement context) => lookup == Lookup.Manager ? known.Manager
        : lookup == Lookup.Owner ? known.Owner
        : lookup.GroupIn(context) is { } group && !known.UnknownGroups.Contains(group) ? group
        : null;

    private List<Stage> Stages() => [.. request.Stages.Select(stage => stage.WithEachRule(Resolved))];

    /// <summary>The stages without the other alternatives of the rule's stage, which would hide that this one is a dead end.</summary>
    private List<Stage> StagesThrough(Rule rule) =>
    [
        .. request.Stages
            .Select(stage => stage.AnyOf?.FirstOrDefault(rules => rules.Any(other => ReferenceEquals(other, rule))) is { } own
                ? stage.WithSets([own])
                : stage)
            .Select(stage => stage.WithEachRule(Resolved)),
    ];

    private Rule Resolved(Rule rule) =>
        sources.TryGetValue(rule, out var source) ? new Rule(source.Fallback ?? [.. source.Approvers()], rule.Min) : rule;

    private int Missing(List<Stage> stages) => Reachability.MissingVoters(trusted with { Stages = stages }, known.Voters);
}
