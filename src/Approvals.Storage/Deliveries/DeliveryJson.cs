using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Application.Deliveries;
using Approvals.Domain.Json;

namespace Approvals.Storage.Deliveries;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true, Converters = [typeof(UtcJsonConverter)])]
[JsonSerializable(typeof(IReadOnlyList<DeliveryAttempt>))]
internal sealed partial class DeliveryJson : JsonSerializerContext
{
    public static JsonElement Element(DeliveryAttempt attempt) => JsonSerializer.SerializeToElement(attempt, Default.DeliveryAttempt);

    /// <summary>The history of a delivery whose first attempt took no time.</summary>
    public static string SentAtOnce(DateTimeOffset at) =>
        JsonSerializer.Serialize([new DeliveryAttempt(at, Domain.Notifications.DeliveryStatus.Sent)], Default.IReadOnlyListDeliveryAttempt);

    public static IReadOnlyList<DeliveryAttempt> Read(string? history) =>
        history is null ? [] : JsonSerializer.Deserialize(history, Default.IReadOnlyListDeliveryAttempt) ?? [];
}
