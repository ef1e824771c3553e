using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Templates;

/// <summary>JSON in which every value is inside a string.</summary>
public class JsonSyntax : Syntax
{
    private static readonly JsonDocumentOptions Lenient =
        new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip, MaxDepth = 32 };

    private static readonly JsonWriterOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Escapes text only for a JSON string, so that the receiver still reads its markup.</summary>
    public static string Escape(string value) => JsonEncodedText.Encode(value, JavaScriptEncoder.UnsafeRelaxedJsonEscaping).ToString();

    public sealed override string Encode(string value) => Escape(EscapeMarkup(SafeText.Lines(value)));

    public override int LengthOf(string value) => EscapeMarkup(value).Length;

    /// <summary>Removes trailing commas, which templates may have so that lists with optional items are easy to write.</summary>
    /// <exception cref="JsonException">The template did not produce JSON.</exception>
    public sealed override string Finish(string text)
    {
        using var document = JsonDocument.Parse(text, Lenient);
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer, Compact))
            document.WriteTo(writer);
        return Encoding.UTF8.GetString(buffer.ToArray());
    }

    /// <summary>Escapes everything that the receiver would read as a mention, a link or formatting.</summary>
    protected virtual string EscapeMarkup(string value) => value;
}
