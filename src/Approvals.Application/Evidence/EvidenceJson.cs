using System.Text.Json.Serialization;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;

namespace Approvals.Application.Evidence;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, Converters = [typeof(UtcJsonConverter)])]
[JsonSerializable(typeof(EvidenceRecord))]
[JsonSerializable(typeof(EvidenceManifest))]
[JsonSerializable(typeof(AdminRow))]
internal sealed partial class EvidenceJson : JsonSerializerContext;
