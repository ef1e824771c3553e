using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Http.Binding;
using Approvals.Http.Errors;

namespace Approvals.Web.PolicyEditor;

/// <summary>A policy as the text of the JSON view.</summary>
public static class PolicyJson
{
    /// <summary>The page encodes the text as HTML, so the JSON needs no escapes of its own.</summary>
    private static readonly JsonWriterOptions Readable = new() { Indented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Omits unset fields. A null that has a meaning, such as that of <c>timeoutMs</c>, is written by its own converter.</summary>
    private static readonly JsonTypeInfo WithoutNulls =
        new JsonSerializerOptions(DomainJson.Compact.Options) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull }.GetTypeInfo(typeof(PolicyDocument));

    public static string Write(PolicyDocument policy)
    {
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer, Readable))
            JsonSerializer.SerializeToElement(policy, WithoutNulls).WriteTo(writer);
        return Encoding.UTF8.GetString(buffer.ToArray());
    }

    /// <summary>Reads the text with the same rules as the API.</summary>
    /// <param name="errors">Receives the reasons if the result is null.</param>
    public static PolicyDocument? Read(HttpContext context, string text, List<string> errors)
    {
        try
        {
            return BodyReader.Parse<PolicyDocument>(context, StrictJson.Parse(Encoding.UTF8.GetBytes(text)));
        }
        catch (ProblemException invalid)
        {
            errors.AddRange(invalid.Problem.Errors is { Count: > 0 } fields ? Messages(fields) : [invalid.Problem.Detail]);
            return null;
        }
    }

    public static IEnumerable<string> Messages(IReadOnlyDictionary<string, string[]> errors) =>
        errors.Select(error => (error.Key.Length == 0 ? "" : error.Key + ": ") + string.Join(' ', error.Value));
}
