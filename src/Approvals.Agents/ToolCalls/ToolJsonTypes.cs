using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Approvals.Agents.ToolCalls;

/// <summary>Generated JSON metadata. Use <see cref="ToolJson.Types"/>, because the default instance lacks the strict options.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(JsonElement))]
[JsonSerializable(typeof(JsonNode))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, JsonElement>), TypeInfoPropertyName = "Members")]
[JsonSerializable(typeof(ToolCall))]
public sealed partial class ToolJsonTypes : JsonSerializerContext;
