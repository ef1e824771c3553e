using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Approvals.Application.Signing;

/// <summary>A key for ES256 or RS256 (RFC 7518), with its private part when this process can read it.</summary>
public sealed class SigningKey : IDisposable
{
    private readonly AsymmetricAlgorithm? secret;

    private SigningKey(int generation, DateTimeOffset createdAt, PublicJsonWebKey jwk, AsymmetricAlgorithm? secret) =>
        (Generation, CreatedAt, Public, this.secret) = (generation, createdAt, jwk, secret);

    public int Generation { get; }

    public DateTimeOffset CreatedAt { get; }

    public PublicJsonWebKey Public { get; }

    /// <summary>False when the private part was protected by keys that are lost. The public part still verifies the old signatures.</summary>
    public bool CanSign => secret is not null;

    /// <param name="secret">A new key pair: RSA, or ECDSA with the curve P-256.</param>
    public static SigningKey Create(int generation, DateTimeOffset now, AsymmetricAlgorithm secret) => new(generation, now, PublicJsonWebKey.Of(secret), secret);

    /// <param name="privateKey">PKCS #8; null when it cannot be read.</param>
    public static SigningKey Read(int generation, DateTimeOffset createdAt, string jwk, byte[]? privateKey)
    {
        var known = JsonSerializer.Deserialize(jwk, SigningJson.Default.PublicJsonWebKey)!;
        AsymmetricAlgorithm? key = privateKey is null ? null : known.Kty == "RSA" ? RSA.Create() : ECDsa.Create();
        key?.ImportPkcs8PrivateKey(privateKey, out _);
        return new SigningKey(generation, createdAt, known, key);
    }

    public byte[] ExportPrivate() => secret!.ExportPkcs8PrivateKey();

    /// <summary>Returns a JSON Web Signature in its compact form (RFC 7515).</summary>
    /// <param name="type">The member <c>typ</c> of the header; null: none.</param>
    public string Sign(ReadOnlySpan<byte> payload, string? type = null)
    {
        var header = JsonSerializer.SerializeToUtf8Bytes(new JoseHeader(Public.Alg, Public.Kid, type), SigningJson.Default.JoseHeader);
        var text = $"{Base64Url.EncodeToString(header)}.{Base64Url.EncodeToString(payload)}";
        return $"{text}.{Base64Url.EncodeToString(Sign(Encoding.ASCII.GetBytes(text)))}";
    }

    public void Dispose() => secret?.Dispose();

    private byte[] Sign(byte[] text) => secret is RSA rsa
        ? rsa.SignData(text, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
        : ((ECDsa)secret!).SignData(text, HashAlgorithmName.SHA256, DSASignatureFormat.IeeeP1363FixedFieldConcatenation);
}
