using System.Buffers.Binary;
using System.Buffers.Text;
using System.Formats.Cbor;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Approvals.Host.Tests.Accounts;

/// <summary>One ES256 passkey, which answers WebAuthn challenges as a browser and an authenticator do together.</summary>
internal sealed class SoftwareAuthenticator(string origin)
{
    private const byte UserPresent = 0x01;
    private const byte UserVerified = 0x04;
    private const byte HasCredential = 0x40;

    private readonly byte[] id = RandomNumberGenerator.GetBytes(32);

    public string Id
    {
        get => Base64Url.EncodeToString(id);
        init => id = Base64Url.DecodeFromChars(value);
    }

    public ECParameters Key { get; set; } = NewKey();

    public string Origin { get; set; } = origin;

    public string RelyingParty { get; set; } = new Uri(origin).Host;

    /// <summary>Whether the page is in a frame of another site.</summary>
    public bool IsFramed { get; set; }

    public bool VerifiesUser { get; set; } = true;

    /// <summary>Stays 0 unless a test sets it, as for a synced passkey. The counter then cannot be why a replay is refused.</summary>
    public uint SignCount { get; set; }

    public string? UserHandle { get; set; }

    public static ECParameters NewKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportParameters(includePrivateParameters: true);
    }

    /// <returns>The result of <c>navigator.credentials.create</c>, as JSON.</returns>
    public string Create(JsonElement options)
    {
        UserHandle = options.GetProperty("user").GetProperty("id").GetString();
        var model = Guid.Empty.ToByteArray();
        var attestation = new CborWriter(CborConformanceMode.Ctap2Canonical);
        attestation.WriteStartMap(3);
        attestation.WriteTextString("fmt");
        attestation.WriteTextString("none");
        attestation.WriteTextString("attStmt");
        attestation.WriteStartMap(0);
        attestation.WriteEndMap();
        attestation.WriteTextString("authData");
        attestation.WriteByteString([.. AuthenticatorData(UserPresent | HasCredential), .. model, 0, (byte)id.Length, .. id, .. CoseKey()]);
        attestation.WriteEndMap();
        return Credential(new
        {
            clientDataJSON = Base64Url.EncodeToString(ClientData("webauthn.create", options)),
            attestationObject = Base64Url.EncodeToString(attestation.Encode()),
            transports = (string[])["internal"],
        });
    }

    /// <returns>The result of <c>navigator.credentials.get</c>, as JSON.</returns>
    public string Get(JsonElement options)
    {
        var clientData = ClientData("webauthn.get", options);
        var data = AuthenticatorData(UserPresent);
        byte[] signed = [.. data, .. SHA256.HashData(clientData)];
        using var key = ECDsa.Create(Key);
        return Credential(new
        {
            clientDataJSON = Base64Url.EncodeToString(clientData),
            authenticatorData = Base64Url.EncodeToString(data),
            signature = Base64Url.EncodeToString(key.SignData(signed, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence)),
            userHandle = UserHandle,
        });
    }

    private string Credential(object response) =>
        JsonSerializer.Serialize(new { id = Id, rawId = Id, type = "public-key", clientExtensionResults = new { }, response });

    private byte[] ClientData(string type, JsonElement options) => JsonSerializer.SerializeToUtf8Bytes(
        new { type, challenge = options.GetProperty("challenge").GetString(), origin = Origin, crossOrigin = IsFramed });

    private byte[] AuthenticatorData(byte flags)
    {
        if (VerifiesUser)
            flags |= UserVerified;
        var counter = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(counter, SignCount);
        return [.. SHA256.HashData(Encoding.UTF8.GetBytes(RelyingParty)), flags, .. counter];
    }

    /// <summary>The public key with the labels of RFC 9053: key type EC2, algorithm ES256, curve P-256, x and y.</summary>
    private byte[] CoseKey()
    {
        var writer = new CborWriter(CborConformanceMode.Ctap2Canonical);
        writer.WriteStartMap(5);
        foreach (var (label, value) in new[] { (1, 2), (3, -7), (-1, 1) })
        {
            writer.WriteInt32(label);
            writer.WriteInt32(value);
        }

        writer.WriteInt32(-2);
        writer.WriteByteString(Key.Q.X!);
        writer.WriteInt32(-3);
        writer.WriteByteString(Key.Q.Y!);
        writer.WriteEndMap();
        return writer.Encode();
    }
}
