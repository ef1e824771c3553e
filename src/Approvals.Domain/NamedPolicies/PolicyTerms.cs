using System.Text.Json;
using Approvals.Domain.Allowances;
using Approvals.Domain.Conditions;
using Approvals.Domain.Creation;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>
/// Puts the terms of a policy into a request. Who asks may repeat them, because programs that were written before the policy name their approvers, but not
/// change them.
/// </summary>
internal static class PolicyTerms
{
    /// <summary>A request with these terms and nothing else.</summary>
    public static CreateApprovalRequest RequestOf(RequestTerms terms) => Apply(terms, new CreateApprovalRequest { Title = "-" });

    /// <summary>The request with the terms of the policy. What people see, and when they are reminded, stays as it was sent where the policy does not say it.</summary>
    public static CreateApprovalRequest Apply(RequestTerms terms, CreateApprovalRequest request) => request with
    {
        Approvers = terms.Approvers,
        RequireMinApprovers = terms.RequireMinApprovers,
        Stages = terms.Stages,
        RequireMinRejections = terms.RequireMinRejections,
        AllowSelfApproval = terms.AllowSelfApproval,
        RequireComment = terms.RequireComment,
        TimeoutMs = terms.TimeoutMs,
        TimeoutAction = terms.TimeoutAction,
        Escalation = terms.Escalation,
        AutoApprove = terms.AutoApprove,
        AutoReject = terms.AutoReject,
        Inputs = terms.Inputs,
        ValidForMs = ShortensValidity(terms, request) ? request.ValidForMs : terms.ValidForMs,
        Allowance = terms.Allowance,
        Highlights = terms.Highlights ?? request.Highlights,
        RemindBeforeMs = terms.RemindBeforeMs ?? request.RemindBeforeMs,
        NotifyUsers = terms.NotifyUsers ?? request.NotifyUsers,
        NotifyChannels = terms.NotifyChannels ?? request.NotifyChannels,
        Callback = terms.Callback ?? request.Callback,
    };

    /// <summary>A requester may always give up validity.</summary>
    public static bool ShortensValidity(RequestTerms terms, CreateApprovalRequest request) =>
        request.ValidForMs is { } own && (terms.ValidForMs is null || own < terms.ValidForMs);

    /// <summary>The fields of a request that ask for something else than the policy sets.</summary>
    /// <param name="errors">Gets the errors of fields that cannot be read.</param>
    /// <param name="held">What holds under the policy.</param>
    public static IReadOnlyList<string> Differences(ValidationErrors errors, RequestTerms policy, CreateApprovalRequest sent, ApprovalRequest held)
    {
        var names = new List<string>();
        TimingSpecReader.CheckTimeout(errors, sent);
        // An invalid condition may have no canonical form to compare.
        ConditionSpecReader.Check(errors, sent);
        if (errors.Any)
            return names;
        var stages = PolicySpecReader.Stages(errors, sent);
        // The short form says one rule, so it can only repeat a policy that has one.
        var only = held.Stages is [{ Rules: [{ When: null, Fallback: null } rule], When: null }] ? rule : null;
        Add("stages", sent.Stages is not null && TextOf(stages) != TextOf(held.Stages));
        Add("approvers", sent.Approvers is not null && TextOf(stages is [{ Rules: [var asked, ..] }, ..] ? asked.From : null) != TextOf(only?.From));
        Add("requireMinApprovers", sent.RequireMinApprovers is { } min && min != only?.Min);
        Add("requireMinRejections", sent.RequireMinRejections is { } rejections && rejections != held.RequireMinRejections);
        Add("allowSelfApproval", sent.AllowSelfApproval is { } self && self != held.AllowSelfApproval);
        Add("requireComment", sent.RequireComment is { } comment && comment != held.RequireComment);
        Add("timeoutMs", !sent.TimeoutMs.IsDefault && (sent.TimeoutMs.IsNever ? null : sent.TimeoutMs.Milliseconds) != held.TimeoutMs);
        Add("timeoutAction", sent.TimeoutAction is not null && !IsHeld(EnumParser.Read(errors, "timeoutAction", sent.TimeoutAction, EnumParser.TimeoutActions, TimeoutAction.Reject)));
        Add("escalation", sent.Escalation is not null && TextOf(TimingSpecReader.Levels(errors, sent)) != TextOf(held.Escalation));
        Add("autoApprove", sent.AutoApprove is { } condition && TextOf(condition) != TextOf(held.AutoApprove));
        Add("autoReject", sent.AutoReject is not null && (sent.AutoReject.Count != (held.AutoReject?.Count ?? 0) || TextOf(ConditionSpecReader.AutoReject(sent)) != TextOf(held.AutoReject)));
        Add("inputs", sent.Inputs is not null && TextOf(InputSpecReader.Read(errors, sent.Inputs)) != TextOf(held.Inputs));
        Add("validForMs", sent.ValidForMs > held.ValidForMs);
        Add("allowance", sent.Allowance is not null && AllowanceSpecReader.Read(errors, sent.Allowance)?.IsSameAs(held.Allowance) == false);
        Add("remindBeforeMs", policy.RemindBeforeMs is not null && sent.RemindBeforeMs is not null && !sent.RemindBeforeMs.ToHashSet().SetEquals(policy.RemindBeforeMs));
        Add("highlights", policy.Highlights is not null && sent.Highlights is not null && !HighlightSpecReader.Read(errors, sent.Highlights).SequenceEqual(held.Highlights ?? []));
        Add("notifyUsers", IsOther(policy.NotifyUsers, sent.NotifyUsers, StringComparer.OrdinalIgnoreCase));
        Add("notifyChannels", IsOther(policy.NotifyChannels, sent.NotifyChannels, StringComparer.Ordinal));
        Add("callback", policy.Callback is not null && sent.Callback is not null && sent.Callback != policy.Callback);
        return names;

        void Add(string name, bool when)
        {
            if (when)
                names.Add(name);
        }

        // Clients that know no escalation always send "reject", which is what happens after the last level.
        bool IsHeld(TimeoutAction action) => action == held.TimeoutAction || action == TimeoutAction.Reject && held.TimeoutAction == TimeoutAction.Escalate;
    }

    /// <summary>Adds the restrictions that only a policy can set.</summary>
    public static ApprovalRequest Restrict(PolicyDocument policy, ApprovalRequest request) => request with
    {
        ForbidsOverride = policy.AllowOverride == false,
        MaxSignInAgeMs = policy.MaxSignInAgeMs,
        SharesConcurrency = policy.ShareConcurrency == true && request.Concurrency is not null,
    };

    /// <summary>The fields that differ between two requests, among those that affect the decision but not the route.</summary>
    public static IEnumerable<string> ChangedTerms(ApprovalRequest before, ApprovalRequest after)
    {
        (string Name, bool IsSame)[] terms =
        [
            ("mandatory", MandatoryStagesOf(before).SequenceEqual(MandatoryStagesOf(after))),
            ("requireMinRejections", before.RequireMinRejections == after.RequireMinRejections),
            ("allowSelfApproval", before.AllowSelfApproval == after.AllowSelfApproval),
            ("allowOverride", before.ForbidsOverride == after.ForbidsOverride),
            ("maxSignInAgeMs", before.MaxSignInAgeMs == after.MaxSignInAgeMs),
            ("requireComment", before.RequireComment == after.RequireComment),
            ("timeoutMs", before.TimeoutMs == after.TimeoutMs && TimeoutsOf(before).SequenceEqual(TimeoutsOf(after))),
            ("timeoutAction", before.TimeoutAction == after.TimeoutAction),
            ("escalation", TextOf(before.Escalation) == TextOf(after.Escalation)),
            ("inputs", TextOf(before.Inputs) == TextOf(after.Inputs)),
            ("validForMs", before.ValidForMs == after.ValidForMs),
            ("allowance", before.Allowance?.IsSameAs(after.Allowance) ?? after.Allowance is null),
        ];
        return terms.Where(term => !term.IsSame).Select(term => term.Name);
    }

    private static IEnumerable<(int, long?)> TimeoutsOf(ApprovalRequest request) =>
        request.Stages.Select((stage, index) => (index, stage.TimeoutMs)).Where(stage => stage.TimeoutMs is not null);

    private static IEnumerable<int> MandatoryStagesOf(ApprovalRequest request) =>
        request.Stages.Index().Where(stage => stage.Item.IsMandatory).Select(stage => stage.Index);

    private static bool IsOther(IReadOnlyList<string?>? set, IReadOnlyList<string?>? sent, StringComparer comparer) =>
        set is not null && sent is not null && !sent.ToHashSet(comparer).SetEquals(set);

    // Lists of people are compared as sets: their order and repeats have no effect.

    private static string TextOf(IEnumerable<Principals.Principal>? people) =>
        people is null ? "-" : string.Join('\n', people.Select(person => person.Text).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    private static string TextOf(IEnumerable<Stage> stages) => string.Join("\n\n", stages.Select(stage =>
        $"{stage.Name}\n{stage.IsMandatory}\n{stage.ShareVotes}\n{stage.TimeoutMs}\n{TextOf(stage.When)}\n"
        + string.Join("\n|", stage.Sets().Select(rules => string.Join("\n;", rules.Select(TextOf).Order(StringComparer.Ordinal))))));

    private static string TextOf(Rule rule) =>
        $"{rule.Min} of {string.Join('\n', rule.Written().Order(StringComparer.Ordinal))}\n:{TextOf(rule.Fallback)}\n:{TextOf(rule.When)}";

    private static string TextOf(IEnumerable<EscalationLevel> levels) => string.Join("\n\n", levels.Select(level => $"{level.AfterMs}: {TextOf(level.To)}"));

    private static string TextOf(IEnumerable<AutoRejectRule>? rules) => string.Join('\0', (rules ?? []).Select(rule => TextOf(rule.When) + rule.Reason));

    internal static string TextOf(Condition? condition) => condition is null ? "" : CanonicalJson.Write(JsonSerializer.SerializeToElement(condition, DomainJson.Compact.Condition));

    private static string TextOf(IEnumerable<InputDefinition> inputs) => string.Join('\n', inputs
        .Select(input => CanonicalJson.Write(JsonSerializer.SerializeToElement(input, DomainJson.Compact.InputDefinition))).Order(StringComparer.Ordinal));
}
