using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Json;

namespace Approvals.Domain.Inputs;

/// <summary>Reads, writes and describes JSON objects of input values. An absent value is a JSON null.</summary>
public static class InputValues
{
    private static readonly JsonWriterOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    internal static JsonElement Absent { get; } = JsonElement.Parse("null");

    /// <summary>One line for each value that is present, such as <c>Amount: 200</c>.</summary>
    public static IReadOnlyList<string> Describe(IReadOnlyList<InputDefinition> inputs, RawJson? values)
    {
        var members = Read(values);
        return [.. inputs.Where(input => members.Has(input)).Select(input => LineOf(input, members[input.Name]))];
    }

    /// <summary>All values on one line, by name, for a place that does not have the request.</summary>
    public static string Summarize(RawJson values) =>
        string.Join("; ", Read(values).Select(value => $"{value.Key}: {TextOf(value.Value)}"));

    internal static string LineOf(InputDefinition input, JsonElement value) => $"{input.Label ?? input.Name}: {TextOf(value)}";

    internal static string TextOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.Null ? "not set" : FactText.Of(value, isOneLine: true).InOneLine;

    /// <returns>No members if the value is not an object.</returns>
    internal static Dictionary<string, JsonElement> Read(RawJson? values)
    {
        var members = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        if (values?.Parse() is not { ValueKind: JsonValueKind.Object } json)
            return members;
        foreach (var member in json.EnumerateObject())
            members[member.Name] = member.Value;
        return members;
    }

    internal static JsonElement ValueOf(this Dictionary<string, JsonElement> members, InputDefinition input) =>
        members.GetValueOrDefault(input.Name, Absent);

    internal static bool Has(this Dictionary<string, JsonElement> members, InputDefinition input) =>
        members.ValueOf(input).ValueKind != JsonValueKind.Null;

    /// <summary>Writes the values that are present.</summary>
    /// <returns>Null if there are none.</returns>
    internal static RawJson? WritePresent(IEnumerable<InputDefinition> inputs, Func<InputDefinition, JsonElement> valueOf) =>
        Write([.. inputs.Where(input => valueOf(input).ValueKind != JsonValueKind.Null)], valueOf);

    /// <returns>Null if there are no inputs.</returns>
    internal static RawJson? Write(IReadOnlyList<InputDefinition> inputs, Func<InputDefinition, JsonElement> valueOf)
    {
        if (inputs.Count == 0)
            return null;
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, Compact))
        {
            writer.WriteStartObject();
            foreach (var input in inputs)
            {
                writer.WritePropertyName(input.Name);
                valueOf(input).WriteTo(writer);
            }

            writer.WriteEndObject();
        }

        return new RawJson(Encoding.UTF8.GetString(buffer.WrittenSpan));
    }
}
