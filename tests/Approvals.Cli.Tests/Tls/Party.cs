using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Approvals.Cli.Tests.Tls;

/// <summary>The subject or issuer of test certificates. It signs anything, including certificates that no real CA would issue.</summary>
internal sealed record Party(string Name)
{
    private static readonly DateTimeOffset Now = TimeProvider.System.GetUtcNow();

    public ECDsa Key { get; init; } = NewKey();

    private byte[] KeyId { get; } = RandomNumberGenerator.GetBytes(20);

    public static X509Extension CaRole => new X509BasicConstraintsExtension(true, false, 0, true);

    public static ECDsa NewKey() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    public static X509Extension HostName(string address = "127.0.0.1")
    {
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(address));
        return names.Build();
    }

    public X509Certificate2 NewRoot() => Certify(this, [CaRole]);

    /// <summary>The days of the validity period count from today.</summary>
    public X509Certificate2 Certify(Party subject, X509Extension[] extensions, int fromDay = -2, int untilDay = 1)
    {
        var request = new CertificateRequest($"CN={subject.Name}", subject.Key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(subject.KeyId, critical: false));
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(KeyId));
        foreach (var extension in extensions)
            request.CertificateExtensions.Add(extension);

        var issuer = new X500DistinguishedName($"CN={Name}");
        byte[] serialNumber = [1, .. RandomNumberGenerator.GetBytes(8)];
        var signer = X509SignatureGenerator.CreateForECDsa(Key);
        return request.Create(issuer, signer, Now.AddDays(fromDay), Now.AddDays(untilDay), serialNumber);
    }
}
