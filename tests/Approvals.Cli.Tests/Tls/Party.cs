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

    public X509Certificate2 Certify(Party subject, X509Extension[] extensions, bool isExpired = false)
    {
        var request = new CertificateRequest($"CN={subject.Name}", subject.Key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(subject.KeyId, critical: false));
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(KeyId));
        foreach (var extension in extensions)
            request.CertificateExtensions.Add(extension);

        var issuer = new X500DistinguishedName($"CN={Name}");
        var notAfter = Now.AddDays(isExpired ? -1 : 1);
        byte[] serialNumber = [1, .. RandomNumberGenerator.GetBytes(8)];
        return request.Create(issuer, X509SignatureGenerator.CreateForECDsa(Key), Now.AddDays(-2), notAfter, serialNumber);
    }
}
