using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Approvals.Common.Json;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;
using Approvals.Http.Errors;

namespace Approvals.Web.PolicyEditor;

/// <summary>A policy, or a part of one, as the text of a field in the editor.</summary>
public static class PolicyJson
{
    /// <summary>The page encodes the text as HTML, so the JSON needs no escapes of its own.</summary>
    private static readonly JsonWriterOptions Readable = new() { Indented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Omits unset fields. A null that has a meaning, such as that of <c>timeoutMs</c>, is written by its own converter.</summary>
    private static readonly JsonSerializerOptions Options = new(DomainJson.Compact.Options)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        TypeInfoResolver = DomainJson.Default.WithAddedModifier(AutoApproveJsonConverter.AddTo),
    };

    private static readonly JsonWriterOptions Compact = Readable with { Indented = false };

    public static string Write<T>(T value) => TextOf(writer => ElementOf(value).WriteTo(writer), Readable);

    public static string Write(JsonObject value) => TextOf(writer => value.WriteTo(writer), Readable);

    /// <summary>For hidden fields.</summary>
    public static string WriteCompact<T>(T value) => TextOf(ElementOf(value).WriteTo, Compact);

    public static string WriteCompact(JsonElement value) => TextOf(value.WriteTo, Compact);

    public static string Quote(string text) => TextOf(writer => writer.WriteStringValue(text), Compact);

    /// <summary>Reads a stage, a condition or a form field.</summary>
    /// <returns>Null if the text is not JSON of that type.</returns>
    public static T? ReadPart<T>(string text)
        where T : class
    {
        try
        {
            // Operands keep their JSON text, which must not include the field's indentation.
            var json = TextOf(StrictJson.Parse(Encoding.UTF8.GetBytes(text)).WriteTo, Compact);
            return JsonSerializer.Deserialize(json, Options.GetTypeInfo<T>());
        }
        catch (Exception invalid) when (invalid is ProblemException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Reads the text with the same rules as a JSON policy file.</summary>
    /// <param name="errors">Receives the reasons if the result is null.</param>
    public static PolicyDocument? Read(HttpContext context, string text, List<string> errors)
    {
        try
        {
            var document = JsonElement.Parse(text, PolicyFileFormat.Options);
            if (document.ValueKind != JsonValueKind.Object)
            {
                errors.Add("The policy must be a JSON object.");
                return null;
            }

            var policy = PolicyFileFormat.WithMilliseconds(document);
            var json = TextOf(writer => policy.WriteTo(writer), Compact);
            return BodyReader.Parse<PolicyDocument>(context, StrictJson.Parse(Encoding.UTF8.GetBytes(json)));
        }
        catch (JsonException malformed)
        {
            // Only the error about a duplicate field has no position.
            errors.Add(malformed.LineNumber is { } line
                ? $"The policy isn't valid JSON. Check line {line + 1}."
                : "The policy contains a duplicate field.");
            return null;
        }
        catch (FormatException duration)
        {
            errors.Add(duration.Message);
            return null;
        }
        catch (InvalidOperationException)
        {
            errors.Add("The policy contains invalid Unicode.");
            return null;
        }
        catch (ProblemException invalid)
        {
            errors.AddRange(invalid.Problem.Errors is { Count: > 0 } fields ? Messages(fields) : [invalid.Problem.Detail]);
            return null;
        }
    }

    /// <summary>Reads a policy whose fields this class has written.</summary>
    public static PolicyDocument Read(JsonObject policy) =>
        policy.Deserialize(Options.GetTypeInfo<PolicyDocument>())!;

    public static IEnumerable<string> Messages(IReadOnlyDictionary<string, string[]> errors) =>
        errors.Select(error => (error.Key.Length == 0 ? "" : error.Key + ": ") + string.Join(' ', error.Value));

    private static JsonElement ElementOf<T>(T value) => JsonSerializer.SerializeToElement(value, Options.GetTypeInfo<T>());

    private static string TextOf(Action<Utf8JsonWriter> write, JsonWriterOptions options)
    {
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer, options))
            write(writer);
        return Encoding.UTF8.GetString(buffer.ToArray());
    }
}
