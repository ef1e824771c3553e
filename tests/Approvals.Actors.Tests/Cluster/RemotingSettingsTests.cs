using Approvals.Actors.Cluster;

namespace Approvals.Actors.Tests.Cluster;

public sealed class RemotingSettingsTests : IDisposable
{
    private readonly TestCertificates certificates = new();

    public void Dispose() => certificates.Dispose();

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
        var authority = certificates.NewAuthority("nodes");
        var settings = certificates.Tls(authority, "node1");
        settings.FindErrors().ShouldBeEmpty();
        (settings with { Authority = null }).FindErrors().ShouldHaveSingleItem().Setting.ShouldBe("Authority");
        (settings with { Certificate = null }).FindErrors().ShouldContain(error => error.Setting == "Certificate");
        (settings with { CertificateKey = null }).FindErrors().ShouldHaveSingleItem().Setting.ShouldBe("Certificate");
        (settings with { Certificate = certificates.PathOf("absent.pem") }).FindErrors().ShouldHaveSingleItem().Message.ShouldContain("absent.pem");
        (settings with { Authority = certificates.Tls(certificates.NewAuthority("others"), "x").Authority }).FindErrors().ShouldHaveSingleItem().Message.ShouldContain("would be rejected by the other nodes");
    }

    [Fact]
    public void New_certificate_is_accepted_by_a_node_whose_clock_is_behind() =>
        certificates.Tls(certificates.NewAuthority("nodes"), "node1", validFrom: TimeProvider.System.GetUtcNow().AddMinutes(5)).FindErrors().ShouldBeEmpty();

    [Fact]
    public void Certificate_password_is_not_part_of_the_text_of_the_settings() => new RemotingSettings { CertificatePassword = "secret" }.ToString().ShouldNotContain("secret");
}
