using System.Text.Json.Serialization;

namespace Approvals.Api.Redeeming;

/// <summary>The JSON of what follows JWT and OpenID Connect, whose names have underscores.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, UseStringEnumConverter = true, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(TokenClaims))]
[JsonSerializable(typeof(DiscoveryDocument))]
internal sealed partial class RedeemJson : JsonSerializerContext;
