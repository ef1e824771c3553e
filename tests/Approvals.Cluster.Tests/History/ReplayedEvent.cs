using System.Text.Json;

namespace Approvals.Cluster.Tests.History;

/// <summary>One event of the journal.</summary>
internal sealed record ReplayedEvent(int Version, string Type, DateTimeOffset At, string? Actor, string? KeyScope, JsonElement Event)
{
    /// <summary>True if a deadline opened the next stage or decided the request.</summary>
    public bool IsTimeout => Event.Member("afterSilence") is not null
        || Type == "decided" && Text("cause") == "timeout" && Event.Member("by")?.GetArrayLength() is null or 0;

    /// <summary>True if a deadline opened the next stage or approved the request.</summary>
    public bool IsApprovingTimeout => IsTimeout && Text("outcome") != "rejected";

    public string? Text(string member) =>
        Event.TryGetProperty(member, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    /// <summary>A member of the redemption in a <c>redeemed</c> event.</summary>
    public string? Redemption(string member) => Event.Member("redemption")?.Member(member)?.GetString();
}
