using System.Text.Json.Serialization;

namespace Approvals.Api.Changes;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(StreamFrame))]
[JsonSerializable(typeof(StreamChanges))]
internal sealed partial class StreamJson : JsonSerializerContext;
