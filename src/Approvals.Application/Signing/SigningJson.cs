using System.Text.Json.Serialization;

namespace Approvals.Application.Signing;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PublicJsonWebKey))]
[JsonSerializable(typeof(JoseHeader))]
public sealed partial class SigningJson : JsonSerializerContext;
