using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Approvals.Cli.Evidence;

/// <summary>Computes the hash chain of one approval again, from what the service answers.</summary>
internal static class AuditChain
{
    public static readonly string Genesis = new('0', 64);

    /// <returns>A sentence about the first fault; null if the chain is whole.</returns>
    public static string? FaultOf(Guid id, IEnumerable<ChainLink> entries)
    {
        var (version, previous) = (0, Genesis);
        foreach (var entry in entries)
        {
            if (entry.Version != ++version)
                return $"Version {version} is missing.";
            if (entry.PrevHash != previous || entry.Hash != Sha256(previous + entry.Record))
                return $"The hash of version {version} does not match the previous entry.";
            using var record = JsonDocument.Parse(entry.Record);
            if (record.RootElement.GetProperty("approvalId").GetGuid() != id || record.RootElement.GetProperty("version").GetInt32() != version)
                return $"The record of version {version} belongs to a different entry.";
            // A payload is null after an erasure, and when it has a client address that the caller may not see. The hash covers it all the same.
            if (entry.Payload is { } payload && record.RootElement.GetProperty("payloadHash").GetString() != Sha256(payload))
                return $"The payload of version {version} was modified.";
            previous = entry.Hash;
        }

        return version == 0 ? "No events were found." : null;
    }

    public static string Sha256(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
