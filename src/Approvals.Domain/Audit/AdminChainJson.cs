using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.Audit;

[JsonSerializable(typeof(AdminPayload))]
[JsonSerializable(typeof(AdminRecord))]
internal sealed partial class AdminChainJson : JsonSerializerContext
{
    public static AdminChainJson Stored { get; } = new(new JsonSerializerOptions
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new UtcJsonConverter() },
    });
}
