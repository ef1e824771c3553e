using System.Text.Json.Serialization;

namespace Approvals.Application.Facts.Commands;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(CheckoutReport))]
internal sealed partial class CheckoutJson : JsonSerializerContext;
