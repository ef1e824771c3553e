using System.Globalization;
using Approvals.Domain.Allowances;
using Approvals.Domain.Conditions;
using Approvals.Domain.Highlights;
using Approvals.Domain.Inputs;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Web.NamedPolicies;

/// <summary>A named policy in sentences, each of which says one thing that holds.</summary>
internal static class PolicyText
{
    private static readonly string[] Numbers = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];

    /// <summary>Who decides and until when: "two of security (group) and one of legal (group), within 30 min, else rejected".</summary>
    public static string Decides(ApprovalRequest terms, ShownNames names) => $"{Stages(terms, names)}, {Deadline(terms)}";

    /// <summary>Everything else that the policy says.</summary>
    public static IEnumerable<string> Further(NamedPolicy policy, ApprovalRequest terms, ShownNames names)
    {
        foreach (var (index, stage) in terms.Stages.Index().Where(stage => stage.Item.Name is not null))
            yield return $"Stage {index + 1} is named “{stage.Name}”.";
        foreach (var (index, _) in terms.Stages.Index().Where(stage => stage.Item.IsMandatory))
            yield return $"Stage {index + 1} is mandatory: only its own approvers can complete it, unless an operator overrides the vote.";
        var unlessMandatory = terms.HasMandatoryStage ? ", unless a mandatory stage applies" : "";
        foreach (var rule in Rejections(terms))
            yield return $"Rejected automatically {rule}";
        if (terms.AutoApprove is { } condition)
            yield return $"Approved automatically when {ConditionText.Of(condition)}{unlessMandatory}.";
        foreach (var level in Levels(terms, names))
            yield return $"Escalation {level}.";
        if (terms is { HasMandatoryStage: true, Escalation.Count: > 0 })
            yield return "While a mandatory stage is open, an escalation only reminds its approvers.";
        if (terms.RequireMinRejections > 1)
            yield return $"Rejecting a request requires {Number(terms.RequireMinRejections)} rejections.";
        if (terms.AllowSelfApproval)
            yield return "Requesters and initiators can approve their own requests.";
        if (terms.RequireComment)
            yield return "Every vote requires a comment.";
        if (policy.Document.RequireInitiator == true)
            yield return "Requests must specify an initiator.";
        if (terms.RemindBeforeMs.Count > 0)
            yield return $"Reminders are sent {All(terms.RemindBeforeMs.Select(Duration))} before the deadline.";
        if (terms.Inputs.Count > 0)
            yield return $"Approvers fill in {All(terms.Inputs.Select(Input))}.";
        if (policy.FormFields() is { Count: > 0 } form)
            yield return $"The request form asks for {All(form.Select(Input))}.";
        if (policy.Document.EnforceForm == true)
            yield return "Every request must match the form, including requests from the API.";
        if (terms.Highlights is { Count: > 0 } highlights)
            yield return $"Highlighted fields: {All(highlights.Select(Highlighted))}.";
        if (terms.Allowance is { } offer)
            yield return $"Approvers can allow {Allowance(offer)}{unlessMandatory}.";
        if (terms.ValidForMs is { } valid)
            yield return $"An approval is valid for {Duration(valid)}.";
        if (policy.Document.Audiences is { Count: > 0 } audiences)
            yield return $"An approval can be redeemed for {All(audiences)}.";
        if (policy.Document.RedeemCauses is { } causes)
            yield return $"An approval can be redeemed only if its cause is {All(causes, "or")}.";
        if (policy.Document.NotifyUsers is { Count: > 0 } told)
            yield return $"Also notified: {All(told)}.";
        if (policy.Document.NotifyChannels is { Count: > 0 } channels)
            yield return $"Notifications are sent via {All(channels)}.";
        if (policy.Document.Callback is { } callback)
            yield return $"The webhook {callback} is also notified.";
        yield return policy.IsForAnyone ? "Available to any requester that isn't bound to another policy." : $"Required for {All(policy.Document.Requesters!)}.";
    }

    /// <summary>What a policy says in a field whose JSON is hard to read; null for every other field.</summary>
    /// <param name="field">As in the JSON of the API.</param>
    public static string? Field(string field, ApprovalRequest terms, ShownNames names) => field switch
    {
        "stages" => Stages(terms, names),
        "escalation" when terms.Escalation.Count > 0 => string.Join('\n', Levels(terms, names)),
        "allowance" when terms.Allowance is { } offer => Allowance(offer),
        "autoApprove" when terms.AutoApprove is { } condition => $"when {ConditionText.Of(condition)}",
        "autoReject" when terms.AutoReject is not null => string.Join('\n', Rejections(terms)),
        "highlights" when terms.Highlights is { Count: > 0 } highlights => string.Join('\n', highlights.Select(Highlighted)),
        _ => null,
    };

    /// <summary>A length of time with all its parts: <c>1 h 30 min</c>.</summary>
    public static string Duration(long milliseconds)
    {
        var span = TimeSpan.FromMilliseconds(milliseconds);
        (int Amount, string Unit)[] parts = [((int)span.TotalDays, span.TotalDays < 2 ? "day" : "days"), (span.Hours, "h"), (span.Minutes, "min"), (span.Seconds, "s"), (span.Milliseconds, "ms")];
        return string.Join(' ', parts.Where(part => part.Amount > 0).Select(part => string.Create(CultureInfo.InvariantCulture, $"{part.Amount} {part.Unit}")));
    }

    private static string Allowance(AllowanceOffer offer) =>
        $"up to {Number(offer.Uses)} more requests for up to {Duration(offer.ForMs)} from the same requester and workflow, where {All(offer.SameAs.Select(ConditionText.NameOf))} {(offer.SameAs.Count == 1 ? "is" : "are")} the same, excluding requests with a different server or sandbox setting";

    private static string Input(InputDefinition input) => WithDetails(
        input.Label ?? input.Name,
        input.Required ? "required" : null,
        input.Type switch
        {
            InputType.Number => "a number",
            InputType.Boolean => "yes or no",
            InputType.Choice => All(input.Choices!, "or"),
            _ => null,
        },
        input.Pattern is null ? null : $"must match {input.Pattern}",
        input.Default is null ? null : $"default: {input.Default}");

    private static string Highlighted(Highlight highlight)
    {
        var source = highlight.Path ?? $"{highlight.Before} → {highlight.After}";
        return WithDetails(
            highlight.Label ?? source,
            highlight.Label is null ? null : source,
            highlight.Kind == HighlightKind.Text ? null : $"shown as {highlight.Kind.ToString().ToLowerInvariant()}",
            highlight.Currency);
    }

    private static string WithDetails(string name, params string?[] details) =>
        string.Join("; ", details.OfType<string>()) is { Length: > 0 } text ? $"{name} ({text})" : name;

    private static string Stages(ApprovalRequest terms, ShownNames names) => string.Join(", then ", terms.Stages.Select(stage =>
        All(stage.Rules.Select(rule => Rule(rule, names)))
        + (stage.IsMandatory ? " (mandatory)" : "")
        + (stage.When is { } when ? $" if {ConditionText.Of(when)}" : "")));

    private static IEnumerable<string> Rejections(ApprovalRequest terms) => (terms.AutoReject ?? []).Select(rule => $"when {ConditionText.Of(rule.When)}: “{rule.Reason}”");

    private static IEnumerable<string> Levels(ApprovalRequest terms, ShownNames names) => terms.Escalation.Select((level, i) =>
        $"{i + 1}: {Names(level.To, "and", names)} {(level.AfterMs is { } after ? $"after {Duration(after)}" : "when the deadline passes or too few approvers remain")}");

    private static string Rule(Rule rule, ShownNames names) => rule switch
    {
        { IsAnyone: true, Min: 1 } => "any approver",
        { IsAnyone: true } => $"any {Number(rule.Min)} approvers",
        { From: [var only], Min: 1 } when only.Kind != PrincipalKind.Group => names.Text(only),
        { From.Count: > 1, Min: 1 } => $"any one of {Names(rule.From, "or", names)}",
        _ => $"{Number(rule.Min)} of {Names(rule.From, "and", names)}",
    };

    private static string Deadline(ApprovalRequest terms) => terms switch
    {
        { TimeoutMs: null } => "with no deadline",
        { TimeoutAction: TimeoutAction.Approve, HasMandatoryStage: true } =>
            $"within {Duration(terms.TimeoutMs.Value)}, otherwise rejected if a mandatory stage is incomplete, and approved if not",
        { TimeoutAction: TimeoutAction.Approve } => $"within {Duration(terms.TimeoutMs.Value)}, otherwise approved",
        { TimeoutAction: TimeoutAction.Escalate } => $"within {Duration(terms.TimeoutMs.Value)}, otherwise escalated, and rejected after the last level",
        _ => $"within {Duration(terms.TimeoutMs.Value)}, otherwise rejected",
    };

    private static string Names(IEnumerable<Principal> people, string last, ShownNames names) => All(people.Select(names.Text), last);

    /// <summary>Every item, because whom a policy names must not be hidden behind a number.</summary>
    private static string All(IEnumerable<string?> items, string last = "and")
    {
        var all = items.ToList();
        return all.Count == 1 ? all[0]! : $"{string.Join(", ", all.Take(all.Count - 1))} {last} {all[^1]}";
    }

    private static string Number(int number) => number < Numbers.Length ? Numbers[number] : number.ToString(CultureInfo.InvariantCulture);
}
