using System.Text.Json;

namespace Approvals.Channels.GitHub;

/// <summary>An attempt of GitHub to deliver an event to the app.</summary>
/// <param name="Guid">The same for every attempt with one event.</param>
/// <param name="Event">The name of the event.</param>
public sealed record HookDelivery(long Id, string Guid, DateTimeOffset DeliveredAt, string Event)
{
    public int StatusCode { get; init; }

    /// <summary>What was sent. The list of deliveries leaves it out.</summary>
    public Sent? Request { get; init; }

    public bool HasFailed => StatusCode is < 200 or >= 300;

    public sealed record Sent(JsonElement Payload);
}
