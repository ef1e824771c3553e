namespace AkkaProjection;

/// <summary>The fields of an audit log event that this projection uses.</summary>
/// <param name="Record">JSON without personal data.</param>
/// <param name="Payload">The whole event as JSON; null after an erasure.</param>
internal sealed record JournalEvent(string Type, string Record, string? Payload);
