using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.XmlEncryption;

namespace Approvals.Host.Auth.Sessions;

/// <summary>
/// Encrypts the framework's data-protection keys with AES-256-GCM and the key of a file, because outside Windows the framework itself can do so only with a
/// certificate.
/// </summary>
public sealed class KeyFileEncryption(ReadOnlyMemory<byte> secret) : IXmlEncryptor, IXmlDecryptor
{
    public const string ElementName = "encryptedKey";

    private const string NonceName = "nonce";
    private const string TagName = "tag";

    private static readonly byte[] Purpose = Encoding.UTF8.GetBytes("approvals data protection");

    private readonly byte[] key = HKDF.DeriveKey(HashAlgorithmName.SHA256, secret.ToArray(), outputLength: 32, info: Purpose);

    public EncryptedXmlInfo Encrypt(XElement plaintextElement)
    {
        var plain = Encoding.UTF8.GetBytes(plaintextElement.ToString(SaveOptions.DisableFormatting));
        var nonce = RandomNumberGenerator.GetBytes(AesGcm.NonceByteSizes.MaxSize);
        var (cipher, tag) = (new byte[plain.Length], new byte[AesGcm.TagByteSizes.MaxSize]);
        using var aes = new AesGcm(key, tag.Length);
        aes.Encrypt(nonce, plain, cipher, tag);
        var element = new XElement(
            ElementName, new XAttribute(NonceName, Convert.ToBase64String(nonce)), new XAttribute(TagName, Convert.ToBase64String(tag)), Convert.ToBase64String(cipher));
        return new EncryptedXmlInfo(element, typeof(Decryptor));
    }

    /// <exception cref="CryptographicException">The element was encrypted with another key, or it was changed.</exception>
    public XElement Decrypt(XElement encryptedElement)
    {
        var cipher = Convert.FromBase64String(encryptedElement.Value);
        var (nonce, tag) = (Bytes(encryptedElement, NonceName), Bytes(encryptedElement, TagName));
        var plain = new byte[cipher.Length];
        using var aes = new AesGcm(key, AesGcm.TagByteSizes.MaxSize);
        aes.Decrypt(nonce, cipher, tag, plain);
        return XElement.Parse(Encoding.UTF8.GetString(plain));
    }

    private static byte[] Bytes(XElement element, string name) => Convert.FromBase64String(element.Attribute(name)?.Value ?? "");

    /// <summary>The framework creates it by its name, which is stored beside each key.</summary>
    public sealed class Decryptor(IServiceProvider services) : IXmlDecryptor
    {
        public XElement Decrypt(XElement encryptedElement) => services.GetService<KeyFileEncryption>() is { } encryption
            ? encryption.Decrypt(encryptedElement)
            : throw new CryptographicException("This key is encrypted with a key file, but DataProtection:KeyFile is not set.");
    }
}
