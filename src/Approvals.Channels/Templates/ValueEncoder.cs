using System.Net;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Approvals.Channels.Formatting;
using HandlebarsDotNet;

namespace Approvals.Channels.Templates;

/// <summary>
/// Escapes a value for the syntax of its template, so that the value is always read as data. All values of all templates are escaped here.
/// </summary>
internal sealed class ValueEncoder(Syntax syntax) : ITextEncoder
{
    public string Encode(string value) => syntax switch
    {
        Syntax.Html => WebUtility.HtmlEncode(SafeText.Lines(value)),
        Syntax.Text => SafeText.Lines(value),
        Syntax.Line => SafeText.Line(value),
        Syntax.Json => Json(SafeText.Lines(value)),
        Syntax.SlackJson => Json(Slack(SafeText.Lines(value))),
        Syntax.DiscordJson => Json(DiscordMarkdown.Escape(SafeText.Lines(value))),
        _ => throw new InvalidOperationException($"No encoding for {syntax}."),
    };

    /// <summary>The length of a value as the receiver counts it for its limits.</summary>
    public int LengthOf(string value) => syntax switch
    {
        Syntax.SlackJson => Slack(value).Length,
        Syntax.DiscordJson => DiscordMarkdown.LengthOf(value),
        _ => value.Length,
    };

    /// <summary>Escapes a text only for a JSON string, because it already has the receiver's markup.</summary>
    public static string Json(string value) => JsonEncodedText.Encode(value, JavaScriptEncoder.UnsafeRelaxedJsonEscaping).ToString();

    public void Encode(StringBuilder? text, TextWriter target) => target.Write(Encode(text?.ToString() ?? ""));

    public void Encode(string? text, TextWriter target) => target.Write(Encode(text ?? ""));

    public void Encode<T>(T? text, TextWriter target)
        where T : IEnumerator<char>
    {
        var value = new StringBuilder();
        while (text is not null && text.MoveNext())
            value.Append(text.Current);
        Encode(value, target);
    }

    /// <summary>Escapes the three characters that Slack's documentation names. No other character starts a mention, a link or a date.</summary>
    public static string Slack(string value) => value
        .Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal);
}
