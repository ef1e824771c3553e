using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Api.Audit;

/// <summary>
/// One row of the audit log as the API returns it. A caller who may not see client addresses gets <c>data</c> without the address. If the payload
/// holds an address, that caller gets no <c>payload</c> either, because it is an exact text that cannot be shortened; the hash chain can still be
/// verified by record and hash. The salt is removed together with the address, because salt and hash would let a caller find out the address by
/// trying all of them. The names of others that the actor's credential showed are treated like the address.
/// </summary>
public sealed record AuditEntry
{
    public required int Version { get; init; }

    public required string Type { get; init; }

    public required DateTimeOffset At { get; init; }

    public required Principal? Actor { get; init; }

    public required Channel? Channel { get; init; }

    public required RawJson? Data { get; init; }

    /// <summary>Exact JSON text; null after erasure, or when it holds a client address that the caller may not see.</summary>
    public required string? Payload { get; init; }

    /// <summary>Exact JSON text over which the hash is computed.</summary>
    public required string Record { get; init; }

    public required string PrevHash { get; init; }

    public required string Hash { get; init; }

    /// <param name="pseudonyms">The erased people whom the caller may not see. Their names are hidden like the address.</param>
    public static AuditEntry Of(JournalRow row, bool withAddress, Pseudonyms? pseudonyms = null)
    {
        var shown = (pseudonyms ?? Pseudonyms.None).Apply(row).Payload;
        var payload = shown is null ? null : JsonSerializer.Deserialize(shown, DomainJson.Compact.AuditPayload);
        var isHidden = shown != row.Payload || (!withAddress && payload is { Address: not null } or { SharedNames: not null });
        var data = isHidden ? JsonSerializer.Serialize(payload! with { Address = null, SharedNames = null, Salt = null! }, DomainJson.Compact.AuditPayload) : row.Payload;
        return new AuditEntry
        {
            Version = row.Version,
            Type = row.Type,
            At = row.At,
            Actor = payload?.Actor,
            Channel = payload?.Channel,
            Data = data is null ? null : new RawJson(data),
            Payload = isHidden ? null : row.Payload,
            Record = row.Record,
            PrevHash = row.PrevHash,
            Hash = row.Hash,
        };
    }
}
