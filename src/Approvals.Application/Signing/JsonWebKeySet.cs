using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Approvals.Application.Signing;

public sealed record JsonWebKeySet(IReadOnlyList<PublicJsonWebKey> Keys)
{
    /// <summary>Returns the payload of a JSON Web Signature in its compact form; null if no key of this set made it with ES256.</summary>
    public byte[]? PayloadOf(string signed)
    {
        if (signed.Split('.') is not [var header, var payload, var signature])
            return null;
        try
        {
            if (JsonSerializer.Deserialize(Base64Url.DecodeFromChars(header), SigningJson.Default.JoseHeader) is not { Alg: "ES256", Kid: { } kid }
                || Keys.FirstOrDefault(key => key.Kid == kid) is not { X: { } x, Y: { } y })
                return null;
            using var key = ECDsa.Create(new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = Base64Url.DecodeFromChars(x), Y = Base64Url.DecodeFromChars(y) },
            });
            return key.VerifyData(Encoding.ASCII.GetBytes($"{header}.{payload}"), Base64Url.DecodeFromChars(signature), HashAlgorithmName.SHA256)
                ? Base64Url.DecodeFromChars(payload)
                : null;
        }
        catch (Exception fault) when (fault is FormatException or JsonException or CryptographicException)
        {
            return null;
        }
    }
}
