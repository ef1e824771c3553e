using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Facts;
using Approvals.Web.Components;

namespace Approvals.Web.Facts;

/// <summary>A value of the context in full, or as much of it as fits into a page.</summary>
/// <param name="Text">The beginning of the value.</param>
/// <param name="Length">The length of the whole value in characters (UTF-16).</param>
/// <param name="Label">Says what the text is, if it could be read as something else; otherwise null.</param>
/// <param name="IsLaidOut">True for JSON with one member a line.</param>
public sealed record DetailValue(string Text, int Length, string? Label, bool IsLaidOut)
{
    private const int MostCharacters = 3_000;
    private const int MostLines = 60;
    private const int MostBytes = 8_000;

    /// <summary>Every value gets at least so many bytes, so that the end of a long context is not empty.</summary>
    private const int FewestBytes = 500;

    private const int LongestInLine = 80;

    public bool IsCut => Text.Length < Length;

    /// <param name="name">The name of the member that has the value.</param>
    /// <param name="bytes">How many bytes of HTML all values may still take together.</param>
    public static DetailValue Of(FieldFormat? field, JsonElement value, string name, ref int bytes)
    {
        var (text, label, isLaidOut) = TextOf(field, value, name);
        var shown = text[..HtmlSize.Start(text, MostCharacters, MostLines, Math.Clamp(bytes, FewestBytes, MostBytes))];
        bytes -= HtmlSize.CostOf(shown);
        return new DetailValue(shown, text.Length, label, isLaidOut);
    }

    private static (string Text, string? Label, bool IsLaidOut) TextOf(FieldFormat? field, JsonElement value, string name)
    {
        if (value.ValueKind == JsonValueKind.Number)
            return (field?.Format(value) ?? ValueFormats.Number(value.GetRawText(), name), null, false);
        var (text, label) = FieldFormat.TextOf(field, value);
        if (EmbeddedJson.Open(value) is not { } json || text.Length <= LongestInLine && value.ValueKind != JsonValueKind.String)
            return (text, label, false);
        return (EmbeddedJson.LayOut(json), value.ValueKind == JsonValueKind.String ? "JSON in a string" : label, true);
    }
}
