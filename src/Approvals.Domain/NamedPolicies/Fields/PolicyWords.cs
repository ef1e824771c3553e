using System.Globalization;
using Approvals.Domain.Conditions;
using Approvals.Domain.Highlights;
using Approvals.Domain.Inputs;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>The values of policy fields in plain words.</summary>
public static class PolicyWords
{
    /// <summary>A length of time with all its parts: <c>1 h 30 min</c>.</summary>
    public static string Duration(long milliseconds)
    {
        var span = TimeSpan.FromMilliseconds(milliseconds);
        (int Amount, string Unit)[] parts =
        [
            ((int)span.TotalDays, span.TotalDays < 2 ? "day" : "days"), (span.Hours, "h"), (span.Minutes, "min"), (span.Seconds, "s"),
            (span.Milliseconds, "ms"),
        ];
        return string.Join(' ', parts
            .Where(part => part.Amount > 0)
            .Select(part => string.Create(CultureInfo.InvariantCulture, $"{part.Amount} {part.Unit}")));
    }

    public static string NameOf(Highlight highlight) => highlight.Label ?? SourceOf(highlight);

    /// <summary>The path and format of a highlight; null if its name says everything.</summary>
    public static string? DetailsOf(Highlight highlight)
    {
        string?[] details =
        [
            highlight.Label is null ? null : SourceOf(highlight),
            highlight.Kind == HighlightKind.Text ? null : $"shown as {highlight.Kind.ToString().ToLowerInvariant()}",
            highlight.Currency,
        ];
        return string.Join("; ", details.OfType<string>()) is { Length: > 0 } text ? text : null;
    }

    /// <summary>The type and constraints of an input.</summary>
    public static string UnnamedInput(InputDefinition input) =>
        WithDetails(TypeOf(input) ?? "text", [input.Required ? "required" : null, .. ConstraintsOf(input)]);

    internal static string? Reminders(ApprovalRequest terms) =>
        terms.RemindBeforeMs.Count > 0 ? All(terms.RemindBeforeMs.Select(Duration)) : null;

    internal static string ExcludedOwner(ApprovalRequest terms) => terms.AllowSelfApproval
        ? "An agent's owner counts as an initiator, and so can approve too."
        : "An agent's owner can't vote on that agent's requests.";

    internal static string When(Condition condition) =>
        condition == Condition.AlwaysTrue ? "always" : $"when {ConditionText.Of(condition)}";

    internal static string UnlessMandatory(ApprovalRequest terms) => terms.HasMandatoryStage ? ", unless a mandatory stage applies" : "";

    internal static string? AutomaticApproval(ApprovalRequest terms)
    {
        if (terms.AutoApprove is not { } condition)
            return null;
        if (condition == Condition.AlwaysTrue)
            return $"Always approved automatically{UnlessMandatory(terms)}. A request with a start time still needs a vote.";
        return $"Approved automatically {When(condition)}{UnlessMandatory(terms)}.";
    }

    internal static IEnumerable<string> Rejections(ApprovalRequest terms) =>
        (terms.AutoReject ?? []).Select(rule => $"when {ConditionText.Of(rule.When)}: “{rule.Reason}”");

    internal static string Allowance(AllowanceOffer offer) =>
        $"up to {offer.Uses} more {(offer.Uses == 1 ? "request" : "requests")} within {Duration(offer.ForMs)}, "
        + $"if they have the same requester, workflow, server, sandbox setting and {All(offer.SameAs.Select(ConditionText.NameOf))}";

    /// <summary>Includes the names, because conditions refer to them, and a label would hide a renamed field.</summary>
    internal static string InputLines(IEnumerable<InputDefinition> inputs) =>
        string.Join('\n', inputs.Select(input => input.Label is null ? Input(input) : $"{input.Name}: {Input(input)}"));

    internal static string Input(InputDefinition input) =>
        WithDetails(input.Label ?? input.Name, [input.Required ? "required" : null, TypeOf(input), .. ConstraintsOf(input)]);

    private static string? TypeOf(InputDefinition input) => input.Type switch
    {
        InputType.Number => "a number",
        InputType.Money => $"an amount in {input.Currency}",
        InputType.Date => "a date",
        InputType.Link => "a link",
        InputType.Boolean => "yes or no",
        InputType.Choice => All(input.Choices!, "or"),
        _ => null,
    };

    private static string?[] ConstraintsOf(InputDefinition input) =>
        [input.Pattern is null ? null : $"must match {input.Pattern}", input.Default is null ? null : $"default: {input.Default}"];

    internal static string Highlighted(Highlight highlight) => WithDetails(NameOf(highlight), DetailsOf(highlight));

    private static string SourceOf(Highlight highlight) => highlight.Path ?? $"{highlight.Before} → {highlight.After}";

    public static string WithDetails(string name, params string?[] details) =>
        string.Join("; ", details.OfType<string>()) is { Length: > 0 } text ? $"{name} ({text})" : name;

    public static string Deadline(ApprovalRequest terms)
    {
        if (!terms.HasTimeout())
            return "There is no deadline.";
        if (terms.TimeoutAction == TimeoutAction.Approve)
            return ApprovalByTimeout(terms);
        var outcome = terms.TimeoutAction == TimeoutAction.Escalate ? "escalated, and rejected after the last level" : "rejected";
        if (terms.Stages.All(stage => stage.TimeoutMs is null))
            return $"If there's no decision within {Duration(terms.TimeoutMs!.Value)}, the request is {outcome}.";
        var first = terms.Stages[0] is { TimeoutMs: not null } stage && stage.AlwaysApplies() ? ""
            : terms.TimeoutMs is { } timeout ? $"The deadline is {Duration(timeout)} at first. "
            : "There is no deadline at first. ";
        return $"{first}A stage with its own time restarts the deadline. At the deadline, the request is {outcome}.";
    }

    private static string ApprovalByTimeout(ApprovalRequest terms)
    {
        var mandatory = terms.HasMandatoryStage ? " and no mandatory stage is incomplete" : "";
        var condition = $"if enough approvers could have objected{mandatory}. Otherwise, the request is rejected.";
        if (terms.Stages is [{ TimeoutMs: null }])
            return $"If there's no decision within {Duration(terms.TimeoutMs!.Value)}, the request is approved {condition}";
        var first = terms.TimeoutMs is { } timeout ? Duration(timeout) : "no deadline";
        var time = terms.Stages.All(stage => stage.TimeoutMs is null)
            ? $"Each stage has {first}."
            : $"A stage without its own time has as much as the previous stage, or {first} if it is the first.";
        return $"{time} At its deadline, a stage passes {condition}";
    }

    /// <summary>Lists every item, because a count would hide the people that a policy names.</summary>
    public static string All(IEnumerable<string?> items, string last = "and")
    {
        var all = items.ToList();
        return all.Count == 1 ? all[0]! : $"{string.Join(", ", all.Take(all.Count - 1))} {last} {all[^1]}";
    }
}
