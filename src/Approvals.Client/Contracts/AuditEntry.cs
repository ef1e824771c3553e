using System.Text.Json;

namespace Approvals.Client.Contracts;

/// <summary>One event of an approval, as a row of its audit chain.</summary>
/// <param name="Version">The approval's version after the event, from 1.</param>
/// <param name="Type">The name of the event, such as <c>requested</c>.</param>
/// <param name="At">When the event happened, in UTC.</param>
/// <param name="Actor">The principal that caused the event; null for events that the clock or the rules caused, and after erasure.</param>
/// <param name="Channel"><c>api</c>, <c>web</c>, <c>slack</c> or <c>email</c>; null when <paramref name="Actor"/> is null.</param>
/// <param name="Data">The payload as JSON, without what only auditors and operators may see; null after erasure.</param>
/// <param name="Payload">
/// The exact text whose SHA-256 is in <paramref name="Record"/>; null after erasure, and when the text has a client address or shared names, which the
/// caller may not see.
/// </param>
/// <param name="Record">The exact JSON text that <paramref name="Hash"/> covers.</param>
/// <param name="PrevHash">The hash of the row before; 64 zeros for the first row.</param>
/// <param name="Hash">Lower-case hex SHA-256 of <paramref name="PrevHash"/> followed by <paramref name="Record"/>.</param>
public sealed record AuditEntry(
    int Version, string Type, DateTimeOffset At, string? Actor, string? Channel, JsonElement? Data, string? Payload, string Record, string PrevHash, string Hash);
