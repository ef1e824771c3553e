using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Approvals.Actors.Cluster;

namespace Approvals.Actors.Tests.ClusterMembership;

public sealed class RemotingTests : ClusterTest, IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-certificates-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    [InlineData("localhost")]
    public void Loopback_address_needs_no_certificates(string address) => new RemotingSettings { Host = address }.FindErrors().ShouldBeEmpty();

    [Theory]
    [InlineData("10.0.0.1")]
    [InlineData("node1")]
    [InlineData("fd00::1")]
    public void Address_that_is_not_loopback_is_a_configuration_error_without_certificates(string address)
    {
        var (setting, message) = new RemotingSettings { Host = address }.FindErrors().ShouldHaveSingleItem();
        setting.ShouldBe("Host");
        message.ShouldContain(address);
        message.ShouldContain("AllowPlaintext=true");
        new ApprovalsClusterSettings { Remoting = new RemotingSettings { Host = address } }.FindErrors().ShouldHaveSingleItem().ShouldStartWith("Cluster:Remoting:Host is");
    }

    [Fact]
    public void AllowPlaintext_permits_other_addresses_without_certificates() =>
        new RemotingSettings { Host = "10.0.0.1", AllowPlaintext = true }.FindErrors().ShouldBeEmpty();

    [Fact]
    public void Wildcard_address_needs_a_public_host() =>
        new RemotingSettings { Host = "0.0.0.0", AllowPlaintext = true }.FindErrors().ShouldHaveSingleItem().Setting.ShouldBe("PublicHost");

    [Fact]
    public void Certificate_needs_its_key_and_the_authority_that_issued_it()
    {
        var authority = NewAuthority("nodes");
        var settings = Tls(authority, "node1");
        settings.FindErrors().ShouldBeEmpty();
        (settings with { Authority = null }).FindErrors().ShouldHaveSingleItem().Setting.ShouldBe("Authority");
        (settings with { Certificate = null }).FindErrors().ShouldContain(error => error.Setting == "Certificate");
        (settings with { CertificateKey = null }).FindErrors().ShouldHaveSingleItem().Setting.ShouldBe("Certificate");
        (settings with { Certificate = Path.Combine(directory, "absent.pem") }).FindErrors().ShouldHaveSingleItem().Message.ShouldContain("absent.pem");
        (settings with { Authority = Tls(NewAuthority("others"), "x").Authority }).FindErrors().ShouldHaveSingleItem().Message.ShouldContain("would be rejected by the other nodes");
    }

    [Fact]
    public void New_certificate_is_accepted_by_a_node_whose_clock_is_behind() =>
        Tls(NewAuthority("nodes"), "node1", validFrom: TimeProvider.System.GetUtcNow().AddMinutes(5)).FindErrors().ShouldBeEmpty();

    [Fact]
    public void Certificate_password_is_not_part_of_the_text_of_the_settings() => new RemotingSettings { CertificatePassword = "secret" }.ToString().ShouldNotContain("secret");

    [Fact]
    public async Task Nodes_with_certificates_of_one_authority_form_a_cluster_and_refuse_other_nodes()
    {
        var authority = NewAuthority("nodes");
        var nodes = await Task.WhenAll(new[] { "a", "b" }.Select(id => StartAsync(id, configure: settings => settings with { Remoting = Tls(authority, id) })));
        await WaitForOneClusterAsync(SetUpLimit, nodes);
        var stranger = await StartAsync("c", configure: settings => settings with { Remoting = Tls(NewAuthority("others"), "c") });
        (await stranger.Exit.Ended.WaitAsync(ClusterFormationLimit)).ShouldContain("TlsHandshakeFailure", Case.Insensitive, "Akka.Remote ends a node whose certificate is refused");
        var plain = await StartAsync("d");
        await Until(() => plain.Log.Any(line => line.Contains("did not accept d into the cluster")), ClusterFormationLimit, plain);
        plain.Members.ShouldBeEmpty();
        nodes.ShouldAllBe(node => node.Members.Count == 2);
    }

    private RemotingSettings Tls(X509Certificate2 authority, string name, DateTimeOffset? validFrom = null)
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

    private X509Certificate2 NewAuthority(string name)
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
