using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Facts;
using Approvals.Web.Components;

namespace Approvals.Web.Facts;

/// <summary>Cuts facts, so that a page has a bounded size for every context.</summary>
internal static class FactRows
{
    private const int MaxName = 120;
    private const int MaxEndOfName = 40;
    private const int MaxStart = 240;
    private const int MaxLines = 6;
    private const int BytesOfStart = 2_000;
    private const int BytesOfName = 800;
    private const int BytesOfFold = 40_000;

    /// <param name="bytes">How many bytes of HTML all folded values may take together.</param>
    /// <param name="word">The searched word; a long value is shown from the place where the word occurs.</param>
    /// <param name="commits">Abbreviates commits; null to show them in full.</param>
    public static IReadOnlyList<FactRow> Of(IEnumerable<Fact> facts, int bytes, string? word = null, RequestCommits? commits = null)
    {
        var rows = new List<FactRow>();
        foreach (var fact in facts)
        {
            var now = Abbreviate(TextOf(fact.Field, fact.Now), fact, commits);
            var before = fact.IsChanged ? Abbreviate(TextOf(fact.FieldBefore, fact.Before), fact, commits) : null;
            var difference = fact.Change == FactChange.Changed ? TextDifference.Between(fact.Now!.Value, fact.Before!.Value) : null;
            rows.Add(new FactRow(fact, Shown(fact.Name)) { Now = Shown(now, ref bytes, word), Before = Shown(before, ref bytes, null), Difference = difference });
        }

        return rows;
    }

    private static FactText? TextOf(FieldFormat? field, JsonElement? value) => value is { } there ? FieldFormat.TextOf(field, there) : null;

    private static FactText? Abbreviate(FactText? value, Fact fact, RequestCommits? commits) =>
        value is null || commits is null ? value : new FactText(commits.Abbreviate(fact.Pointer, value.Text), value.Label);

    /// <summary>Cuts a long name in its middle, because the names of neighbours often differ only at their ends.</summary>
    private static ShownText Shown(string name)
    {
        if (Cut(name, MaxName, int.MaxValue, BytesOfName).Length == name.Length)
            return new ShownText(name, "", name.Length);
        var start = Cut(name, MaxName - MaxEndOfName, int.MaxValue, BytesOfName);
        return new ShownText(start, name[Math.Max(start.Length, HtmlSize.End(name, MaxEndOfName, BytesOfName))..], name.Length);
    }

    private static ShownValue? Shown(FactText? value, ref int bytes, string? word)
    {
        if (value is not { Text: var text, Label: var label })
            return null;
        var start = Cut(text, MaxStart, MaxLines, BytesOfStart);
        if (start.Length == text.Length)
            return new ShownValue(text, text.Length, label, "");
        var found = word is null ? -1 : text.IndexOf(word, StringComparison.OrdinalIgnoreCase);
        if (found > start.Length - word?.Length)
            start = "…" + Cut(text[AtCharacter(text, Math.Max(0, found - 60))..], MaxStart, MaxLines, BytesOfStart);
        var folded = text[..HtmlSize.Fit(text, Math.Min(bytes, BytesOfFold))];
        bytes -= Math.Min(bytes, BytesOfFold);
        return new ShownValue(start, text.Length, label, folded);
    }

    private static string Cut(string text, int characters, int lines, int bytes) => text[..HtmlSize.Start(text, characters, lines, bytes)];

    private static int AtCharacter(string text, int at) => at > 0 && at < text.Length && char.IsLowSurrogate(text[at]) ? at - 1 : at;
}
