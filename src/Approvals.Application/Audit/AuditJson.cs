using System.Text.Json.Serialization;
using Approvals.Application.Signing;
using Approvals.Domain.Json;

namespace Approvals.Application.Audit;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true, RespectNullableAnnotations = true,
    Converters = [typeof(UtcJsonConverter)])]
[JsonSerializable(typeof(AuditRoot))]
[JsonSerializable(typeof(KnownRow))]
[JsonSerializable(typeof(RootLine))]
[JsonSerializable(typeof(JsonWebKeySet))]
public sealed partial class AuditJson : JsonSerializerContext;
