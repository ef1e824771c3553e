using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;

namespace Approvals.Application.Signing;

/// <summary>A public key in a key set (RFC 7517): a point of the curve P-256, or an RSA modulus and exponent. Its id is its thumbprint (RFC 7638).</summary>
public sealed record PublicJsonWebKey(string Kty, string Kid, string Alg, string Use)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Crv { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? X { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Y { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? N { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? E { get; init; }

    internal static PublicJsonWebKey Of(AsymmetricAlgorithm key)
    {
        if (key is RSA rsa)
        {
            var numbers = rsa.ExportParameters(includePrivateParameters: false);
            var (n, e) = (Base64Url.EncodeToString(numbers.Modulus), Base64Url.EncodeToString(numbers.Exponent));
            return new PublicJsonWebKey("RSA", Thumbprint($$"""{"e":"{{e}}","kty":"RSA","n":"{{n}}"}"""), "RS256", "sig") { N = n, E = e };
        }

        var point = ((ECDsa)key).ExportParameters(includePrivateParameters: false).Q;
        var (x, y) = (Base64Url.EncodeToString(point.X), Base64Url.EncodeToString(point.Y));
        return new PublicJsonWebKey("EC", Thumbprint($$"""{"crv":"P-256","kty":"EC","x":"{{x}}","y":"{{y}}"}"""), "ES256", "sig") { Crv = "P-256", X = x, Y = y };
    }

    private static string Thumbprint(string members) => Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(members)));
}
