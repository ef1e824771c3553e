using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Event;
using Akka.Remote.Hosting;

namespace Approvals.Actors.Cluster;

/// <summary>
/// The section <c>Cluster:Remoting</c>. Akka.Remote accepts every process that can connect, and lets it send any message to any actor. So it listens
/// on loopback or uses TLS with certificates on both sides, unless <see cref="AllowPlaintext"/> is set.
/// </summary>
public sealed record RemotingSettings
{
    /// <summary>The address or host name on which Akka.Remote listens.</summary>
    public string Host { get; init; } = "127.0.0.1";

    /// <summary>0 selects any free port; the other nodes read the port from the database.</summary>
    public int Port { get; init; }

    /// <summary>The address or host name that the other nodes use, if it is not <see cref="Host"/>.</summary>
    public string? PublicHost { get; init; }

    /// <summary>The port that the other nodes use, if it is not <see cref="Port"/>.</summary>
    public int? PublicPort { get; init; }

    /// <summary>
    /// The file with the node's certificate, PEM or PKCS #12. It also contains the private key, unless <see cref="CertificateKey"/> names another
    /// file.
    /// </summary>
    public string? Certificate { get; init; }

    /// <summary>The PEM file with the private key.</summary>
    public string? CertificateKey { get; init; }

    public string? CertificatePassword { get; init; }

    /// <summary>The PEM file with the certificate authorities that may issue certificates of nodes.</summary>
    public string? Authority { get; init; }

    /// <summary>SHA-1 or SHA-256 thumbprints, in hexadecimal, of node certificates that are accepted whoever issued them.</summary>
    public IReadOnlyList<string> TrustedThumbprints { get; init; } = [];

    /// <summary>True when the operator confirms that only the nodes share the network. Then TLS is not required.</summary>
    public bool AllowPlaintext { get; init; }

    /// <summary>A warning that operators see at every start; null for none.</summary>
    public string? StartupWarning => Certificate is null && AllowPlaintext && !IsLoopback
        ? $"Cluster:Remoting:AllowPlaintext is true. Anyone who can connect to {Host} can send commands to any approval. Make sure that only cluster nodes can access this network."
        : null;

    private bool IsLoopback => Host.Equals("localhost", StringComparison.OrdinalIgnoreCase) || IPAddress.TryParse(Host, out var address) && IPAddress.IsLoopback(address);

    private bool IsAnyAddress => IPAddress.TryParse(Host, out var address) && (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any));

    /// <summary>The errors that must stop the start: the name of the setting, and what is wrong with it.</summary>
    public IReadOnlyList<(string Setting, string Message)> FindErrors()
    {
        var faults = new List<(string, string)>();
        if (IsAnyAddress && PublicHost is null)
            faults.Add((nameof(PublicHost), $"is required because Host is the wildcard address '{Host}', which other nodes cannot connect to"));
        if (Certificate is null)
        {
            if (!IsLoopback && !AllowPlaintext)
            {
                faults.Add((
                    nameof(Host),
                    $"is '{Host}', but TLS is not configured, so anyone who can connect could join the cluster. Set Certificate with Authority or "
                    + "TrustedThumbprints, or set AllowPlaintext=true if only cluster nodes can access the network"));
            }

            if ((CertificateKey ?? Authority ?? CertificatePassword) is not null || TrustedThumbprints.Count > 0)
                faults.Add((nameof(Certificate), "is not set, so the other TLS settings have no effect"));
        }
        else if (Authority is null && TrustedThumbprints.Count == 0)
        {
            faults.Add((nameof(Authority), "or TrustedThumbprints must be set. Otherwise, any certificate that the system trusts would be accepted"));
        }
        else
        {
            faults.AddRange(TrustedThumbprints.Where(thumbprint => !IsThumbprint(thumbprint))
                .Select(thumbprint => (nameof(TrustedThumbprints), $"contains '{thumbprint}', which is not a hexadecimal SHA-1 or SHA-256 thumbprint")));
            faults.AddRange(ErrorsInFiles());
        }

        return faults;
    }

    /// <summary>When the node's certificate ends; null without one. <see cref="FindErrors"/> reports a file that cannot be read.</summary>
    public DateTimeOffset? ReadCertificateEnd()
    {
        if (Certificate is null)
            return null;
        using var certificate = LoadCertificate();
        return new DateTimeOffset(certificate.NotAfter.ToUniversalTime());
    }

    /// <summary>
    /// Converts the settings for Akka.Hosting. Throws when a certificate file cannot be read, which <see cref="FindErrors"/> reports before.
    /// </summary>
    internal RemoteOptions ToOptions()
    {
        var options = new RemoteOptions { HostName = Host, Port = Port, PublicHostName = PublicHost, PublicPort = PublicPort, EnableSsl = Certificate is not null };
        if (Certificate is null)
            return options;
        var authorities = LoadAuthorities();
        options.Ssl.X509Certificate = LoadCertificate();
        options.Ssl.RequireMutualAuthentication = true;
        options.Ssl.CustomValidator = (certificate, chain, peer, errors, log) =>
        {
            if (certificate is not null && !errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable) && ErrorIn(certificate, chain, authorities) is not { } fault)
                return true;
            log.Warning("Rejected connection with {0}: {1}", peer, certificate is null ? "no certificate was presented" : ErrorIn(certificate, chain, authorities));
            return false;
        };
        return options;
    }

    private IEnumerable<(string Setting, string Message)> ErrorsInFiles()
    {
        X509Certificate2Collection authorities;
        try
        {
            authorities = LoadAuthorities();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            return [(nameof(Authority), $"'{Authority}' cannot be read: {fault.Message}")];
        }

        if (Authority is not null && authorities.Count == 0)
            return [(nameof(Authority), $"'{Authority}' does not contain a certificate")];
        try
        {
            using var certificate = LoadCertificate();
            if (!certificate.HasPrivateKey)
                return [(nameof(Certificate), $"'{Certificate}' does not include a private key")];
            // With thumbprints alone the node's own certificate cannot be checked, because each node may know only the thumbprints of the others.
            return Authority is not null && ErrorIn(certificate, null, authorities) is { } fault
                ? [(nameof(Certificate), $"'{Certificate}' would be rejected by the other nodes: {fault}")]
                : [];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            return [(nameof(Certificate), $"'{Certificate}' cannot be read: {fault.Message}")];
        }
    }

    private X509Certificate2 LoadCertificate()
    {
        if (!File.ReadAllText(Certificate!).Contains("-----BEGIN", StringComparison.Ordinal))
            return X509CertificateLoader.LoadPkcs12FromFile(Certificate!, CertificatePassword);
        return CertificatePassword is null
            ? X509Certificate2.CreateFromPemFile(Certificate!, CertificateKey)
            : X509Certificate2.CreateFromEncryptedPemFile(Certificate!, CertificatePassword, CertificateKey);
    }

    private X509Certificate2Collection LoadAuthorities()
    {
        var authorities = new X509Certificate2Collection();
        if (Authority is not null)
            authorities.ImportFromPemFile(Authority);
        return authorities;
    }

    private static bool IsThumbprint(string text) => WithoutSeparators(text) is { Length: 40 or 64 } bare && bare.All(char.IsAsciiHexDigit);

    /// <summary>Some tools write thumbprints with colons or spaces, others without.</summary>
    private static string WithoutSeparators(string thumbprint) => thumbprint.Replace(":", "", StringComparison.Ordinal).Replace(" ", "", StringComparison.Ordinal);

    private bool IsTrusted(X509Certificate2 certificate) => TrustedThumbprints.Select(WithoutSeparators).Any(trusted =>
        trusted.Equals(certificate.GetCertHashString(trusted.Length == 40 ? HashAlgorithmName.SHA1 : HashAlgorithmName.SHA256), StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Accepts only certificates that these authorities issued and trusted thumbprints. The certificates that the operating system trusts are
    /// ignored.
    /// </summary>
    /// <param name="sent">What came with the certificate; null for the node's own.</param>
    private string? ErrorIn(X509Certificate2 certificate, X509Chain? sent, X509Certificate2Collection authorities)
    {
        if (IsTrusted(certificate))
            return null;
        if (authorities.Count == 0)
            return $"{certificate.Subject}: the thumbprint is not listed in TrustedThumbprints";
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        // Nobody publishes revocation lists for certificates of nodes. After the loss of a key, the operator creates a new authority.
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        // The other nodes judge this certificate by their own clocks. That of this node can be behind until it is synchronised, which must not end the service for good.
        if (sent is null && certificate.NotBefore > TimeProvider.System.GetLocalNow().DateTime)
            chain.ChainPolicy.VerificationTime = certificate.NotBefore;
        foreach (var element in sent?.ChainElements ?? Enumerable.Empty<X509ChainElement>())
            chain.ChainPolicy.ExtraStore.Add(element.Certificate);
        return chain.Build(certificate)
            ? null
            : $"{certificate.Subject}: {string.Join(" ", chain.ChainStatus.Select(status => status.StatusInformation.Trim()))}";
    }

    /// <summary>Omits the password.</summary>
    public override string ToString() => $"{PublicHost ?? Host}:{PublicPort ?? Port}{(Certificate is null ? "" : " with TLS")}";
}
