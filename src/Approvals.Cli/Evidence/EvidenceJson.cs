using System.Text.Json.Serialization;

namespace Approvals.Cli.Evidence;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(EvidenceManifest))]
[JsonSerializable(typeof(EvidenceRecord))]
[JsonSerializable(typeof(EvidenceSummary))]
internal sealed partial class EvidenceJson : JsonSerializerContext;
