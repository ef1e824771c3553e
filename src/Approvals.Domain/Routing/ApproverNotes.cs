using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Routing;

/// <summary>Sentences that say how the approvers of a request were chosen.</summary>
public static class ApproverNotes
{
    private const int MaxNames = 5;

    /// <summary>The lookups and fallbacks of all stages.</summary>
    public static IEnumerable<string> OfSources(ApprovalRequest request) =>
        (request.Routing?.Sources ?? []).SelectMany(source => Describe(source, request)).Distinct(StringComparer.Ordinal);

    /// <summary>The conditional rules, lookups and fallbacks of one stage.</summary>
    /// <param name="stage">The zero-based position among all stages of the policy.</param>
    internal static IEnumerable<string> Of(ApprovalRequest request, int stage, JsonElement context) =>
        (request.Routing?.Rules ?? []).Where(rule => rule.Stage == stage).Select(rule => Describe(rule, request, context))
            .Concat((request.Routing?.Sources ?? []).Where(source => source.Stage == stage)
                .SelectMany(source => Describe(source, request)))
            .Distinct(StringComparer.Ordinal);

    private static string Describe(RuleCondition rule, ApprovalRequest request, JsonElement context)
    {
        var who = rule.From.Count == 0 ? "any approver" : List(rule.From.Select(NameOf));
        var because = rule.Result.Findings.Count == 0
            ? ""
            : " because " + ConditionExplanation.Of(rule.When, rule.Result, context, request.Workload?.Claims, request.Form);
        return $"The rule for {who} {(rule.Applies ? "applies" : "does not apply")}{because}.";
    }

    private static IEnumerable<string> Describe(ApproverSource source, ApprovalRequest request)
    {
        if (source.Fallback is not { } fallback)
            return source.Lookups.Select(result => $"The policy asks {NameOf(result.Found!)}, {OriginOf(result, request)}.");
        var asks = $"The policy asks {List(fallback.Select(NameOf))} in place of";
        var replaced = source.Named.Select(NameOf).Concat(source.Lookups.Select(result => NameOf(result, request)));
        if (source.Lookups.FirstOrDefault(result => result.Found is null) is { } failed)
            return [$"{asks} {List(replaced)}, because {ReasonOf(failed, request)}."];
        var reason = source.Approvers().ToList() is [{ IsUser: true }] ? "who cannot vote in this stage" : "because too few can vote";
        return [$"{asks} {List(replaced)}, {reason}."];
    }

    private static string OriginOf(LookupResult result, ApprovalRequest request) =>
        new Lookup(result.Lookup) is { Pointer: { } pointer } lookup
            ? $"because the request says that {LabelOf(pointer, request)} is “{lookup.ValueIn(result.Found!)}”"
            : $"who is {new Lookup(result.Lookup).Describe()}";

    private static string ReasonOf(LookupResult failed, ApprovalRequest request) => new Lookup(failed.Lookup) switch
    {
        { Pointer: { } pointer } => $"the request's {LabelOf(pointer, request)} does not name a known group",
        var lookup when lookup == Lookup.Owner => "the requester is not an agent with an active owner",
        _ => "no active manager is known for the requesting user or verified initiator",
    };

    private static string NameOf(LookupResult result, ApprovalRequest request) => new Lookup(result.Lookup) switch
    {
        var lookup when result.Found is null => lookup.Describe(),
        { Pointer: { } pointer } => $"{NameOf(result.Found)} (from the request's {LabelOf(pointer, request)})",
        var lookup => $"{NameOf(result.Found)} ({lookup.Describe()})",
    };

    private static string LabelOf(string pointer, ApprovalRequest request) =>
        new FormLabels(request.Form).At(pointer)?.Label ?? ConditionText.NameOfPath(pointer);

    private static string NameOf(string written) => Lookup.Parse(written)?.Describe() ?? NameOf(Principal.Parse(written));

    private static string NameOf(Principal name) => ShownNames.Alone.Text(name);

    private static string List(IEnumerable<string> names) => names.ToList() is { Count: > MaxNames } all
        ? $"{string.Join(", ", all.Take(MaxNames - 1))} or {all.Count - MaxNames + 1} others"
        : string.Join(" or ", names);
}
