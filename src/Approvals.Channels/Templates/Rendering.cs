using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Templates;

/// <summary>Cleans up the text that a template produced.</summary>
internal static partial class Rendering
{
    private static readonly JsonDocumentOptions Lenient = new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip, MaxDepth = 32 };
    private static readonly JsonWriterOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <exception cref="JsonException">A JSON template produced something that is not JSON.</exception>
    public static string Finish(Syntax syntax, string text) => syntax switch
    {
        Syntax.Line => SafeText.Line(text),
        Syntax.Text => BlankLines().Replace(TrailingSpaces().Replace(text, ""), "\n\n").Trim() + "\n",
        Syntax.Json or Syntax.SlackJson or Syntax.DiscordJson => Rewrite(text),
        _ => text.Trim() + "\n",
    };

    /// <summary>
    /// Removes a comma at the end of a list. We allow it in templates, because otherwise a list with optional items would be hard to write.
    /// </summary>
    private static string Rewrite(string text)
    {
        using var document = JsonDocument.Parse(text, Lenient);
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer, Compact))
            document.WriteTo(writer);
        return System.Text.Encoding.UTF8.GetString(buffer.ToArray());
    }

    [GeneratedRegex(@"\n{3,}", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex BlankLines();

    /// <summary>Leaves the line <c>-- </c> alone, because mail programs recognise a signature by it only with its space (RFC 3676, section 4.3).</summary>
    [GeneratedRegex(@"(?<!^--|[ \t\r])[ \t\r]+$", RegexOptions.CultureInvariant | RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex TrailingSpaces();
}
