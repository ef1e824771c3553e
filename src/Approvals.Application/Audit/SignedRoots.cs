using System.Text.Json;
using Approvals.Application.Signing;
using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>Signs audit roots with the keys of the receipts, and reads them.</summary>
public static class SignedRoots
{
    public static SignedRoot Sign(AuditRoot root, SigningKey key) => new(root.Number, key.Sign(JsonSerializer.SerializeToUtf8Bytes(root, AuditJson.Default.AuditRoot)));

    /// <summary>Returns null if the text is not an audit root, or if none of the keys signed it.</summary>
    public static AuditRoot? Read(string text, JsonWebKeySet keys)
    {
        try
        {
            return keys.PayloadOf(text) is { } payload ? JsonSerializer.Deserialize(payload, AuditJson.Default.AuditRoot) : null;
        }
        catch (JsonException)
        {
            // Signed by the service, but not an audit root: a receipt.
            return null;
        }
    }

    /// <summary>What the next root says about this one.</summary>
    public static string DigestOf(string text) => HashChain.Sha256(text);
}
