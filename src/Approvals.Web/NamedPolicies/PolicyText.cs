using Approvals.Domain.Conditions;
using Approvals.Domain.Inputs;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Facts.Summary;
using Approvals.Web.Components;
using static Approvals.Domain.NamedPolicies.Fields.PolicyWords;

namespace Approvals.Web.NamedPolicies;

/// <summary>A named policy in sentences. Fields declare their own sentences, unless those name principals or channels.</summary>
internal static class PolicyText
{
    /// <summary>Who decides, and what happens at the deadline.</summary>
    public static Sentence Requirement(ApprovalRequest terms) => Sentence.Of($"Requires approval from {Stages(terms)}. {Deadline(terms)}");

    /// <summary>The same for a policy before any request is made.</summary>
    public static Sentence Requirement(NamedPolicy policy) =>
        policy.AsksNobody ? Sentence.Plain("Always approved automatically.") : Requirement(policy.Terms());

    /// <summary>The approvers of every stage, without the stages' conditions and the fallbacks.</summary>
    public static Sentence Outline(ApprovalRequest terms) => Sentence.Join(", then ", terms.Stages
        .Select(stage => stage.WithEachRule(rule => rule with { Fallback = null }))
        .Select(stage => Sentence.Of($"{Rules(stage)}{(stage.When is null ? "" : " for some requests")}")));

    public static Sentence Stage(Stage stage) => Sentence.Of(
        $"{Rules(stage)}{Options(stage)}{(stage.When is { } when ? " if " + ConditionText.Of(when) : "")}");

    /// <summary>A field of the request form, without its name.</summary>
    public static Sentence FormField(InputDefinition input) => Sentence.Plain(UnnamedInput(input));

    /// <summary>Who can request, in a few words.</summary>
    public static Sentence RequesterOutline(NamedPolicy policy)
    {
        var listed = Requesters(policy);
        if (policy.IsForEveryone)
            return Sentence.Join(", and ", [Sentence.Plain("Everyone"), listed]);
        return listed.IsEmpty ? Sentence.Plain("Anyone who isn't listed in a policy") : listed;
    }

    /// <summary>Who can request, and what listing a requester does.</summary>
    public static Sentence WhoCanRequest(NamedPolicy policy)
    {
        const string Everyone = "Everyone with the requester role";
        const string Binding = "A listed requester can use only the policies that list it and, if it's a person, policies for everyone.";
        var listed = Requesters(policy);
        return (policy.IsForEveryone, listed.IsEmpty) switch
        {
            (true, true) => Sentence.Of($"{Everyone}. Services and agents can't use this policy."),
            (true, false) => Sentence.Of($"{Everyone}, except unlisted services and agents. The policy lists {listed}. {Binding}"),
            (false, true) => Sentence.Of($"{RequesterOutline(policy)}."),
            (false, false) => Sentence.Of($"Only {listed}. {Binding}"),
        };
    }

    /// <summary>The approvers and requesters that a policy names.</summary>
    public static IEnumerable<Principal> PrincipalsIn(NamedPolicy policy) =>
        policy.Terms().Listed().Concat((policy.Document.Requesters ?? []).Select(PrincipalOf).OfType<Principal>());

    /// <summary>Everything but the requesters, stages, highlights and examples, by topic. Empty topics are omitted.</summary>
    public static IEnumerable<PolicyTopic> Topics(NamedPolicy policy, ApprovalRequest terms)
    {
        PolicyTopic[] topics =
        [
            new("Deployments", Declared(FieldTopic.Deployments)),
            new("Time to decide", Declared(FieldTopic.TimeToDecide)),
            new("Escalation", [.. Escalation(terms)]),
            new("Automatic decisions", Declared(FieldTopic.AutomaticDecisions)),
            new("Conditions", [.. Declared(FieldTopic.Conditions), .. FactNotes(policy).Select(Sentence.Plain)]),
            new("Requests", Declared(FieldTopic.Requests), IsDetail: true),
            new("Voting", Declared(FieldTopic.Voting)),
            new("After approval", Declared(FieldTopic.AfterApproval), IsDetail: true),
            new("Notifications", [.. Channels(policy).Select(Sentence.Plain), .. Declared(FieldTopic.Notifications)], IsDetail: true),
        ];
        return topics.Where(topic => topic.Sentences.Count > 0);

        List<Sentence> Declared(FieldTopic topic) => PolicyFieldCatalog.Fields
            .Where(field => field.Topic == topic)
            .SelectMany(field => field.Describe?.Invoke(policy.Document, terms) ?? [])
            .OfType<string>().Select(Sentence.Plain).ToList();
    }

    /// <summary>What a policy says in a field whose JSON is hard to read; null for every other field.</summary>
    /// <param name="field">As in the JSON of the API.</param>
    public static Sentence? Field(string field, NamedPolicy policy, ApprovalRequest terms) => field switch
    {
        "stages" => Stages(terms),
        "escalation" when terms.Escalation.Count > 0 => Sentence.Join("\n", Levels(terms)),
        _ => PolicyFieldCatalog.Find(field)?.DescribeValue?.Invoke(policy.Document, terms) is { } words ? Sentence.Plain(words) : null,
    };

    /// <summary>The bound requesters. A pattern stays as it was written.</summary>
    private static Sentence Requesters(NamedPolicy policy) => Sentence.List((policy.Document.Requesters ?? []).Select(requester =>
        PrincipalOf(requester) is { } principal ? Sentence.Of($"{principal}") : Sentence.Plain(requester)));

    private static Principal? PrincipalOf(string? requester) =>
        Principal.TryParse(requester, out var principal) && !principal.Name.Contains('*', StringComparison.Ordinal) ? principal : null;

    private static IEnumerable<Sentence> Escalation(ApprovalRequest terms)
    {
        foreach (var level in Levels(terms))
            yield return Sentence.Of($"{level}.");
        if (terms is { HasMandatoryStage: true, Escalation.Count: > 0 })
            yield return Sentence.Plain("While a mandatory stage is open, an escalation only reminds its approvers.");
    }

    private static IEnumerable<string> FactNotes(NamedPolicy policy)
    {
        if (policy.UsesFacts)
            yield return "Conditions are checked once, when a request is created. They don't control when the action starts.";
    }

    private static IEnumerable<string> Channels(NamedPolicy policy)
    {
        if (policy.Document.NotifyChannels is { Count: > 0 } channels)
            yield return $"Sent by {All(channels.Select(channel => ChannelText.Of(channel!)))}.";
    }

    private static Sentence Stages(ApprovalRequest terms) => Sentence.Join(", then ", terms.Stages.Select(Stage));

    private static Sentence Rules(Stage stage) =>
        Sentence.Join(", or ", stage.Sets().Select(rules => Sentence.Join(" and ", Grouped(rules, stage.AnyOf is null))));

    /// <summary>Commas separate the alternatives, so the rules of one alternative are joined without them.</summary>
    private static IEnumerable<Sentence> Grouped(IReadOnlyList<Rule> rules, bool isOnlySet)
    {
        var texts = rules.Select(rule => RuleText.Of(rule));
        return isOnlySet ? [Sentence.List(texts)] : texts;
    }

    private static string Options(Stage stage)
    {
        string?[] options =
        [
            stage.IsMandatory ? "mandatory" : null,
            stage.ShareVotes ? "one approval can count for several rules, even from an earlier stage" : null,
            stage.TimeoutMs is { } timeout ? $"within {Duration(timeout)}" : null,
        ];
        return WithDetails("", options);
    }

    private static IEnumerable<Sentence> Levels(ApprovalRequest terms) => terms.Escalation.Select((level, index) =>
    {
        var moment = level.AfterMs is { } after ? $"after {Duration(after)}" : "when the deadline passes or too few approvers remain";
        return Sentence.Of($"Level {index + 1} goes to {Sentence.List(level.To)} {moment}");
    });
}
