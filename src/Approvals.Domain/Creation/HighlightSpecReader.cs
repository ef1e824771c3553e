using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Reads what people see first of a request.</summary>
internal static class HighlightSpecReader
{
    public const int MaxHighlights = 8;

    public static IReadOnlyList<Highlight> Read(ValidationErrors errors, IReadOnlyList<HighlightSpec?> drafts)
    {
        errors.Add("highlights", $"Must have at most {MaxHighlights} highlights.", when: drafts.Count > MaxHighlights);
        return [.. drafts.Take(MaxHighlights).Select((spec, i) => Read(errors, FieldOf(i), spec ?? new HighlightSpec()))];
    }

    /// <summary>
    /// Finds paths without a value. Whoever asks knows the context, so such a path is a mistake of theirs; a policy is written for many contexts.
    /// </summary>
    public static void CheckValues(ValidationErrors errors, IReadOnlyList<Highlight> highlights, RawJson context)
    {
        if (highlights.Count == 0)
            return;
        var root = context.Parse();
        for (var i = 0; i < highlights.Count; i++)
        {
            Check("path", highlights[i].Path);
            Check("before", highlights[i].Before);
            Check("after", highlights[i].After);

            void Check(string name, string? pointer) =>
                errors.Add($"{FieldOf(i)}.{name}", "The context has no value at this path.", when: pointer is not null && JsonPointer.Find(root, pointer) is null);
        }
    }

    private static Highlight Read(ValidationErrors errors, string field, HighlightSpec spec)
    {
        var isPair = spec.Before is not null || spec.After is not null;
        errors.Add(field + ".path", "Must be a JSON Pointer to a context value, such as /amount.", when: spec.Path is null && !isPair);
        errors.Add(field + ".path", "Specify either path, or both before and after.", when: spec.Path is not null && isPair);
        errors.Add(field + ".before", "Required when after is set.", when: isPair && spec.Before is null);
        errors.Add(field + ".after", "Required when before is set.", when: isPair && spec.After is null);
        CheckPointer(errors, field + ".path", spec.Path);
        CheckPointer(errors, field + ".before", spec.Before);
        CheckPointer(errors, field + ".after", spec.After);
        TextRules.OneLine(errors, field + ".label", spec.Label, TextRules.MaxId);
        var kind = EnumParser.Read(errors, field + ".kind", spec.Kind, EnumParser.HighlightKinds, isPair ? HighlightKind.Diff : HighlightKind.Text);
        errors.Add(field + ".kind", "before and after are allowed only when kind is diff.", when: isPair && kind != HighlightKind.Diff);
        errors.Add(field + ".currency", "Allowed only when kind is money.", when: spec.Currency is not null && kind != HighlightKind.Money);
        TextRules.OneLine(errors, field + ".currency", spec.Currency, TextRules.MaxCurrency);
        return new Highlight { Path = spec.Path, Before = spec.Before, After = spec.After, Label = spec.Label, Kind = kind, Currency = spec.Currency };
    }

    internal static void CheckPointer(ValidationErrors errors, string field, string? pointer)
    {
        errors.Add(field, "Must be a JSON Pointer (RFC 6901), such as /amount.", when: pointer is not null && !JsonPointer.IsValid(pointer));
        errors.Add(field, $"Must be at most {TextRules.MaxPointer} characters long.", when: pointer?.Length > TextRules.MaxPointer);
    }

    private static string FieldOf(int index) => $"highlights[{index}]";
}
