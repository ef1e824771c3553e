using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Common.Text;
using Approvals.Domain.Context;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Conditions;

/// <summary>States the facts that determined a recorded result, such as <c>amount (12,400) is over 10,000</c>.</summary>
public static partial class ConditionExplanation
{
    private const int MaxFacts = 3;

    /// <summary>Longer values are not quoted, because the context shows them.</summary>
    private const int MaxQuoted = 80;

    private const string Distrusted = "outsiders can start this run, so its claims are not trusted";

    private const string NoWorkload = "the request has no verified claims (it was not created with a workload token)";

    private static readonly Dictionary<string, (string True, string False)> Verbs = new(StringComparer.Ordinal)
    {
        ["eq"] = ("is", "is not"),
        ["ne"] = ("is not", "is"),
        ["lt"] = ("is under", "is not under"),
        ["le"] = ("is at most", "is over"),
        ["gt"] = ("is over", "is not over"),
        ["ge"] = ("is at least", "is under"),
        ["in"] = ("is one of", "is not one of"),
        ["contains"] = ("contains", "does not contain"),
        ["startsWith"] = ("starts with", "does not start with"),
        ["matches"] = ("matches", "does not match"),
        ["runsOnly"] = ("runs only", "runs a command outside"),
    };

    /// <param name="context">The context from which values are quoted.</param>
    /// <param name="claims">The claims from which values are quoted; null if the request has no workload.</param>
    /// <param name="form">The labels and formats of the values; null if the request has none.</param>
    /// <returns>A clause that can follow "because".</returns>
    public static string Of(
        Condition condition, ConditionEvaluation result, JsonElement context, RawJson? claims, IReadOnlyList<FieldFormat>? form = null)
    {
        var values = new Values(context, claims?.Parse(), new FormLabels(form));
        var facts = Explain(condition, new Queue<ConditionResult>(result.Findings), "", values).Facts
            .Distinct(StringComparer.Ordinal).ToList();
        var more = facts.Count - MaxFacts;
        return string.Join(" and ", facts.Take(MaxFacts)) + (more > 0 ? $" (and {more} more {(more == 1 ? "reason" : "reasons")})" : "");
    }

    /// <param name="root">The pointer of the list entry to which the condition's paths are relative.</param>
    private static Explained Explain(Condition condition, Queue<ConditionResult> findings, string root, Values values)
    {
        if (condition.Not is { } not)
        {
            var inner = Explain(not, findings, root, values);
            return inner with { Value = !inner.Value };
        }

        if ((condition.All ?? condition.Any) is { } list)
        {
            var parts = list.Select(part => Explain(part, findings, root, values)).ToList();
            var value = parts.Select(part => part.Value).Aggregate((left, right) => condition.All is null ? left | right : left & right);
            return new Explained(value, [.. parts.Where(part => part.Value == value).SelectMany(part => part.Facts)]);
        }

        // A damaged record may have too few findings.
        if (!findings.TryDequeue(out var finding))
            return new Explained(null, []);
        bool? held = finding.Unknown ? null : finding.Held;
        if (condition.Fact is not null)
            return new Explained(held, [ServerFact(condition, held, finding.Actual)]);
        if (condition.Claim is { } claim)
            return new Explained(held, [finding.Untrusted ? Distrusted : ClaimFact(condition, held, claim, values.Claims)]);
        var pointer = root + finding.Path;
        var field = values.Form.At(pointer);
        var name = field?.Label ?? ConditionText.NameOfPath(pointer);
        if (finding is { Masked: true, Unknown: true })
            return new Explained(null, [$"{name} is masked or omitted"]);
        if (finding is { Entry: { } entry, Findings: { } ofEntry })
            return new Explained(held, Explain(condition.Where!, new Queue<ConditionResult>(ofEntry), $"{pointer}/{entry}", values).Facts);
        return new Explained(held, [Fact(condition, held, name, JsonPointer.Find(values.Context, pointer), field)]);
    }

    private static string ServerFact(Condition condition, bool? held, RawJson? actual) => (condition.Fact, held) switch
    {
        (FactPointers.InitiatorGroups, null) => "the initiator's current groups are not verified",
        (FactPointers.InitiatorGroups, _) when condition.Op == "exists" => "the initiator's current groups are verified",
        (FactPointers.InitiatorGroups, { } isMember) => ConditionText.OfMembership(condition, isMember),
        _ when actual is not null => Fact(condition, held, FactPointers.NameOf(condition.Fact!), actual.Parse()),
        (FactPointers.InitiatorName, _) => "the initiator is not verified, or outsiders can start the run",
        _ => "the local time is unknown",
    };

    private static string ClaimFact(Condition condition, bool? held, string claim, JsonElement? claims)
    {
        if (claims is not { } verified)
            return NoWorkload;
        if (Workload.IsPrivate(claim) && held is not null && JsonPointer.Find(verified, claim) is null)
            return $"{ConditionText.NameOfClaim(claim)}, which is not recorded, {(held is true ? "matches" : "does not match")}";
        return JsonPointer.Find(verified, claim) is { } actual
            ? Fact(condition, held, ConditionText.NameOfClaim(claim), actual)
            : $"the workload token has no claim {ConditionText.NameOf(claim)}";
    }

    private static string Fact(Condition condition, bool? held, string name, JsonElement? actual, FieldFormat? field = null)
    {
        if (actual is not { } value)
            return $"{name} is missing";
        if (condition.Where is { } where)
        {
            return value.ValueKind != JsonValueKind.Array ? $"{name} is not a list"
                : held is not { } all ? $"{name} is too long to check"
                : value.GetArrayLength() == 0 ? $"{name} is empty"
                : $"{(all ? "every" : "no")} entry of {name} matches ({ConditionText.OfEntry(where)})";
        }

        if (condition.Op == "exists")
            return $"{name} is present";
        var operand = RelativeTime.Of(condition)?.Describe()
            ?? Quoted(condition.Value!.Parse(), field)
            ?? (condition.Op == "runsOnly" ? "the listed commands" : "the policy's value");
        var subject = Quoted(value, field) is { } quoted ? $"{name} ({quoted})" : name;
        if (held is null && condition.Op == "matches" && value.ValueKind == JsonValueKind.String)
            return $"matching {subject} against {operand} exceeded a limit";
        if (held is null && condition.Op == "runsOnly" && value.ValueKind == JsonValueKind.String)
            return $"{subject} is not a plain list of commands (it may have a variable, substitution or redirection)";
        if (held is not { } isTrue)
            return $"{subject} cannot be compared with {operand}";
        if (!isTrue && condition.Op == "contains" && value.ValueKind == JsonValueKind.Array)
            return $"{subject} has no entry that equals {operand}";
        var verbs = ConditionText.TimeVerbsOf(condition) ?? Verbs[condition.Op!];
        var verb = isTrue ? verbs.True : verbs.False;
        return $"{(verb == "is" ? name : subject)} {verb} {operand}";
    }

    private static string? Quoted(JsonElement value, FieldFormat? field)
    {
        var text = value.ValueKind == JsonValueKind.Number ? value.GetRawText() : CanonicalJson.Write(value);
        if (Encoding.UTF8.GetByteCount(text) > MaxQuoted)
            return null;
        if (field is { Kind: not HighlightKind.Number } && field.Format(value) is { } formatted)
            return formatted;
        return value.ValueKind == JsonValueKind.Number ? ThousandsSeparator().Replace(text, ",") : Credentials.Mask(text);
    }

    [GeneratedRegex(@"(?<=\A-?[0-9]+)(?=([0-9]{3})+(\.|\z))", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex ThousandsSeparator();

    private sealed record Values(JsonElement Context, JsonElement? Claims, FormLabels Form);

    private sealed record Explained(bool? Value, IReadOnlyList<string> Facts);
}
