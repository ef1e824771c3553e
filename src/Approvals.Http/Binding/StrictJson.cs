using System.Text.Json;
using System.Text.Unicode;
using Approvals.Domain.Json;
using Approvals.Http.Errors;

namespace Approvals.Http.Binding;

/// <summary>Parses JSON that may have each field once, 32 levels, and only text that is Unicode, at every depth.</summary>
public static class StrictJson
{
    public const int MaxDepth = 32;

    private static readonly JsonDocumentOptions Options = new() { AllowDuplicateProperties = false, MaxDepth = MaxDepth };

    /// <exception cref="ProblemException">The text is something else (400).</exception>
    public static JsonElement Parse(ReadOnlySpan<byte> json)
    {
        if (!Utf8.IsValid(json))
            throw ProblemException.Invalid("The request body is not valid UTF-8.");
        try
        {
            var body = JsonElement.Parse(json, Options);
            // The parser leaves escaped text as it is, and parts of a body are stored without being read. So an escaped surrogate without its pair is found here.
            if (json.IndexOf("\\u"u8) >= 0)
                CanonicalJson.Write(body);
            return body;
        }
        catch (JsonException malformed)
        {
            // Only the error about a field that is given twice has no position.
            throw ProblemException.Invalid(malformed.LineNumber is { } line
                ? $"The request body is not valid JSON or is nested more than {MaxDepth} levels deep (line {line + 1}, byte {malformed.BytePositionInLine + 1})."
                : "The request body contains a duplicate field.");
        }
        catch (Exception unreadable) when (unreadable is InvalidOperationException or FormatException)
        {
            throw ProblemException.Invalid("The request body contains invalid Unicode or a number outside the range of an IEEE 754 double.");
        }
    }
}
