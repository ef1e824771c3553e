using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Policy;

/// <summary>An entry of a rule's <c>from</c> that is resolved when a request is created.</summary>
/// <param name="Text"><c>manager</c>, <c>owner</c>, or a group such as <c>group:owners-{/project}</c>.</param>
public sealed record Lookup(string Text)
{
    private const string GroupKind = "group:";

    public static Lookup Manager { get; } = new("manager");

    public static Lookup Owner { get; } = new("owner");

    /// <summary>The JSON Pointer of the inserted value; null unless this is a group.</summary>
    public string? Pointer => Start < 0 ? null : Text[(Start + 1)..End];

    private int Start => Text.IndexOf("{/", StringComparison.Ordinal);

    private int End => Text.IndexOf('}', Start);

    private string Prefix => Text[..Start];

    private string Suffix => Text[(End + 1)..];

    /// <summary>True if the text is meant as a lookup, even if it is not a valid one.</summary>
    public static bool IsMeant(string? text) =>
        Manager.Is(text) || Owner.Is(text) || text?.Contains("{/", StringComparison.Ordinal) == true;

    /// <returns>Null if the text is not a valid lookup.</returns>
    public static Lookup? Parse(string? text)
    {
        if (!IsMeant(text))
            return null;
        var written = new Lookup(text!);
        if (written.Start < 0)
            return Manager.Is(text) ? Manager : Owner;
        var isValid = written.End > 0
            && written.Prefix.Length > GroupKind.Length
            && written.Prefix.StartsWith(GroupKind, StringComparison.OrdinalIgnoreCase)
            && written.Pointer!.Length <= Principal.MaxName
            && JsonPointer.IsValid(written.Pointer)
            && Approvals.Common.Text.HiddenCharacters.First(written.Pointer) is null
            && !(written.Prefix + written.Suffix).AsSpan().ContainsAny('{', '}')
            && Principal.TryParse($"{written.Prefix}x{written.Suffix}", out _);
        if (!isValid)
            return null;
        // The name is case-folded like every principal, but the pointer is case-sensitive.
        var prefix = Principal.Parse(written.Prefix + "x").Text[..^1];
        var suffix = Principal.Parse(GroupKind + "-" + written.Suffix).Name[1..];
        return new Lookup($"{prefix}{{{written.Pointer}}}{suffix}");
    }

    /// <returns>Null if this is not a group, or if the context has no value that gives a name with the same prefix and suffix.</returns>
    public Principal? GroupIn(JsonElement context)
    {
        if (Pointer is not { } pointer || TextOf(JsonPointer.Find(context, pointer)) is not { } value)
            return null;
        // A value that starts with a combining mark would change the last letter of the prefix.
        return Principal.TryParse(Prefix + value + Suffix, out var group) && ValueIn(group) is not null ? group : null;
    }

    /// <summary>The part of a group's name that came from the context; null if the name does not have this lookup's form.</summary>
    public string? ValueIn(Principal group) =>
        group.Text.Length > Prefix.Length + Suffix.Length
        && group.Text.StartsWith(Prefix, StringComparison.Ordinal)
        && group.Text.EndsWith(Suffix, StringComparison.Ordinal)
            ? group.Text[Prefix.Length..^Suffix.Length]
            : null;

    /// <summary>The fixed start of the group's name, without <c>group:</c>; null unless this is a group.</summary>
    public string? GroupPrefix() => Pointer is null ? null : Prefix[GroupKind.Length..];

    /// <summary>The lookup as part of a sentence.</summary>
    public string Describe() => this == Manager ? "the requester's manager"
        : this == Owner ? "the agent's owner"
        : $"the group {Text[GroupKind.Length..]}";

    /// <returns>Null unless the value is a string or an integer.</returns>
    private static string? TextOf(JsonElement? value)
    {
        if (value is { ValueKind: JsonValueKind.String } text)
            return text.GetString();
        if (value is not { ValueKind: JsonValueKind.Number } number || !double.IsFinite(number.GetDouble()))
            return null;
        // Contexts with the same hash must find the same group, so 42.0 is 42.
        var digits = JsonElement.Parse(CanonicalJson.Write(number)).GetRawText();
        return digits.TrimStart('-').All(char.IsAsciiDigit) ? digits : null;
    }

    private bool Is(string? text) => Text.Equals(text, StringComparison.OrdinalIgnoreCase);
}
