using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Approvals.Actors.Cluster;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>Writes certificate authorities and node certificates to a temporary directory.</summary>
internal sealed class TestCertificates : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-certificates-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    public string PathOf(string file) => Path.Combine(directory, file);

    public RemotingSettings Tls(X509Certificate2 authority, string name, DateTimeOffset? validFrom = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        using var certificate = request.Create(
            authority, validFrom ?? new DateTimeOffset(authority.NotBefore), new DateTimeOffset(authority.NotAfter), RandomNumberGenerator.GetBytes(8));
        var settings = new RemotingSettings
        {
            Certificate = Path.Combine(directory, $"{name}.pem"),
            CertificateKey = Path.Combine(directory, $"{name}.key"),
            Authority = Path.Combine(directory, $"{authority.Subject}.pem"),
        };
        File.WriteAllText(settings.Certificate, certificate.ExportCertificatePem());
        File.WriteAllText(settings.CertificateKey, key.ExportPkcs8PrivateKeyPem());
        return settings;
    }

    public X509Certificate2 NewAuthority(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(certificateAuthority: true, hasPathLengthConstraint: false, 0, critical: true));
        var now = TimeProvider.System.GetUtcNow();
        var authority = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        // Only once, because another node may be reading it.
        File.WriteAllText(Path.Combine(directory, $"{authority.Subject}.pem"), authority.ExportCertificatePem());
        return authority;
    }
}
