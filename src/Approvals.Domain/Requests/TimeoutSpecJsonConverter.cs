using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.Requests;

/// <summary>Reads null or an integer. Throws <see cref="JsonException"/> for other values.</summary>
public sealed class TimeoutSpecJsonConverter : JsonConverter<TimeoutSpec>
{
    public override bool HandleNull => true;

    public override TimeoutSpec Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.TokenType switch
    {
        JsonTokenType.Null => TimeoutSpec.Never,
        JsonTokenType.Number when WholeNumber.TryRead(ref reader, out var milliseconds) => TimeoutSpec.After(milliseconds),
        _ => throw new JsonException("Must be a whole number of milliseconds, or null for no timeout."),
    };

    public override void Write(Utf8JsonWriter writer, TimeoutSpec value, JsonSerializerOptions options)
    {
        if (value.IsNever)
            writer.WriteNullValue();
        else
            writer.WriteNumberValue(value.Milliseconds);
    }
}
