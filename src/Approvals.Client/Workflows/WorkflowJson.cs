using System.Text.Json;
using System.Text.Json.Serialization;

namespace Approvals.Client.Workflows;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(string[]))]
[JsonSerializable(typeof(Dictionary<string, JsonElement?>))]
[JsonSerializable(typeof(Dictionary<string, string>))]
[JsonSerializable(typeof(ApprovalOutput))]
[JsonSerializable(typeof(RunRecord))]
[JsonSerializable(typeof(JournalLine))]
internal sealed partial class WorkflowJson : JsonSerializerContext;
