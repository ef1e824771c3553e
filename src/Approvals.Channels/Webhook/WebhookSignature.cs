using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Approvals.Channels.Webhook;

/// <summary>Signatures by the specification Standard Webhooks: HMAC-SHA256 over <c>id.timestamp.body</c>, the timestamp in Unix seconds.</summary>
public static class WebhookSignature
{
    private const string Base64Prefix = "whsec_";

    /// <summary>The value of the header <c>webhook-signature</c>: one signature for each secret, in their order; null without a secret.</summary>
    public static string? Of(string id, DateTimeOffset at, ReadOnlySpan<byte> body, params ReadOnlySpan<string?> secrets)
    {
        var head = Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{id}.{at.ToUnixTimeSeconds()}."));
        byte[] content = [.. head, .. body];
        var signatures = new List<string>();
        foreach (var secret in secrets)
        {
            if (string.IsNullOrEmpty(secret))
                continue;
            var key = KeyOf(secret) ?? throw new FormatException("The text after whsec_ is not valid Base64.");
            signatures.Add("v1," + Convert.ToBase64String(HMACSHA256.HashData(key, content)));
        }

        return signatures.Count == 0 ? null : string.Join(' ', signatures);
    }

    /// <summary>
    /// The key of a secret: the decoded bytes of <c>whsec_BASE64</c>, with or without padding, or the UTF-8 bytes of any other text.
    /// </summary>
    /// <returns>Null when the text after <c>whsec_</c> is not Base64.</returns>
    public static byte[]? KeyOf(string secret)
    {
        if (!secret.StartsWith(Base64Prefix, StringComparison.Ordinal))
            return Encoding.UTF8.GetBytes(secret);
        // Secrets from files and from Kubernetes often end with a line break.
        var encoded = secret[Base64Prefix.Length..].Trim();
        var key = new byte[encoded.Length];
        return Convert.TryFromBase64String(encoded.PadRight((encoded.Length + 3) / 4 * 4, '='), key, out var length) && length > 0 ? key[..length] : null;
    }
}
