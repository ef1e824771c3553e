using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.Json;

namespace Approvals.Application.TwoPerson;

/// <summary>The stored form of a protected call.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true)]
[JsonSerializable(typeof(ProtectedCall))]
internal sealed partial class ProtectedCallJson : JsonSerializerContext
{
    /// <summary>Escapes only what JSON requires, so that an erasure finds every name.</summary>
    private static readonly Lazy<ProtectedCallJson> Stored =
        new(() => new(new JsonSerializerOptions(Default!.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }));

    public static RawJson Write(ProtectedCall call) => new(JsonSerializer.Serialize(call, Stored.Value.ProtectedCall));

    /// <returns>Null if the request has been erased.</returns>
    public static ProtectedCall? Read(Approval proposal) => proposal.Request.Administration?.Call is { } call
        ? JsonSerializer.Deserialize(call.Text, Stored.Value.ProtectedCall)
        : ProposedChange.FromContext(proposal.Request.Context) is { } shown ? LegacyCalls.Of(shown) : null;
}
