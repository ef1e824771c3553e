using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Domain.Audit;

/// <summary>Converts events to the exact texts of the journal and back.</summary>
public static class EventCodec
{
    /// <summary>The whole event as JSON, with a salt.</summary>
    public static string WritePayload(RecordedEvent recorded, string salt)
    {
        var type = EventTypes.NameOf(recorded.Event);
        var body = new RawJson(JsonSerializer.Serialize(recorded.Event, EventTypes.JsonOf(type)));
        return JsonSerializer.Serialize(
            new AuditPayload(type, recorded.Actor, recorded.Channel, recorded.Address, recorded.Key, salt, body) { Person = recorded.Person, SharedNames = recorded.Aliases },
            DomainJson.Compact.AuditPayload);
    }

    /// <summary>Reads an event from its payload.</summary>
    /// <exception cref="FormatException">The payload is not an event, or its type is unknown.</exception>
    /// <exception cref="JsonException">The payload is not valid JSON.</exception>
    public static RecordedEvent Read(Guid id, int version, DateTimeOffset at, string payload)
    {
        if (JsonSerializer.Deserialize(payload, DomainJson.Compact.AuditPayload) is not { Type: not null, Event: not null } kept)
            throw new FormatException($"The payload of version {version} is not a valid event.");
        var body = (ApprovalEvent)JsonSerializer.Deserialize(kept.Event.Text, EventTypes.JsonOf(kept.Type))!;
        return new RecordedEvent
        {
            ApprovalId = id,
            Version = version,
            At = at,
            Actor = kept.Actor,
            Channel = kept.Channel,
            Address = kept.Address,
            Key = kept.Key,
            Event = body,
            Person = kept.Person,
            Aliases = kept.SharedNames,
        };
    }

    /// <summary>The <see cref="AuditRecord"/> of an event as JSON. The hash of the row covers this text.</summary>
    /// <param name="payloadHash">Lower-case hex SHA-256 of the payload.</param>
    public static string WriteRecord(RecordedEvent recorded, string payloadHash) => JsonSerializer.Serialize(
        new AuditRecord(
            recorded.ApprovalId, recorded.Version, EventTypes.NameOf(recorded.Event), recorded.At,
            (recorded.Event as ApprovalEvent.VoteCast)?.Verdict,
            (recorded.Event as ApprovalEvent.Decided)?.Outcome,
            (recorded.Event as ApprovalEvent.Decided)?.Cause,
            StageOf(recorded.Event),
            payloadHash),
        DomainJson.Compact.AuditRecord);

    private static int? StageOf(ApprovalEvent recorded) => recorded switch
    {
        ApprovalEvent.VoteCast vote => vote.Stage,
        ApprovalEvent.VoteRetracted retracted => retracted.Stage,
        ApprovalEvent.StageOpened opened => opened.Stage,
        _ => null,
    };
}
