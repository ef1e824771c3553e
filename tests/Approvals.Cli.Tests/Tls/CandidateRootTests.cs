using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Approvals.Cli.Tls;

namespace Approvals.Cli.Tests.Tls;

public sealed class CandidateRootTests
{
    private static readonly string Root = PemOf(Chains.RootCertificate);
    private static readonly string Issuer = PemOf(Chains.IssuerCertificate);
    private static readonly string Unrelated = PemOf(new Party("Unrelated").NewRoot());

    [Fact]
    public void Selects_the_named_issuer_and_its_own_issuer() =>
        SubjectsFor("CN=Issuer", Unrelated + Root, Issuer).ShouldBe("CN=Issuer CN=Root");

    [Fact]
    public void Selects_a_root_once_if_several_files_have_it() => SubjectsFor("CN=Root", Unrelated + Root, Root, Root).ShouldBe("CN=Root");

    [Fact]
    public void Names_match_in_any_case() => SubjectsFor("CN=ROOT", Root).ShouldBe("CN=Root");

    [Fact]
    public void Comments_and_Windows_line_endings_are_usual() =>
        SubjectsFor("CN=Root", $"# First\n{Unrelated}\n# Second\n{Root}".ReplaceLineEndings("\r\n")).ShouldBe("CN=Root");

    [Fact]
    public void Certificate_with_trust_settings_is_skipped() =>
        SubjectsFor("CN=Root", Root.Replace("CERTIFICATE", "TRUSTED CERTIFICATE", StringComparison.Ordinal)).ShouldBeEmpty();

    [Fact]
    public void Two_roots_with_the_issuer_name_prevent_a_selection() =>
        Should.Throw<InvalidDataException>(() => SubjectsFor("CN=Root", Root, PemOf(new Party("root").NewRoot())));

    [Theory]
    [InlineData("-----BEGIN CERTIFICATE-----\nAAAA\n")]
    [InlineData("-----BEGIN CERTIFICATE-----\nAAAA\n\nAAAA\n-----END CERTIFICATE-----\n")]
    [InlineData("-----BEGIN X509 CERTIFICATE-----\nAAAA\n-----END X509 CERTIFICATE-----\n")]
    [InlineData("-----BEGIN X509 CRL-----\nAAA\n-----END X509 CRL-----\n")]
    [InlineData("# ")]
    public void Unusual_text_before_a_root_prevents_a_selection(string text) =>
        Should.Throw<InvalidDataException>(() => SubjectsFor("CN=Root", text + Root));

    [Fact]
    public void Binary_data_before_a_root_prevents_a_selection() =>
        Should.Throw<InvalidDataException>(() => SubjectsFor("CN=Root", "\0\n" + Root));

    [Fact]
    public void Root_after_a_certificate_that_OpenSSL_cannot_parse_is_not_selected()
    {
        // The damage is in the public key, which the selection does not read.
        var certificate = new Party("Damaged").NewRoot();
        var bytes = certificate.RawDataMemory.ToArray();
        bytes[bytes.AsSpan().IndexOf(certificate.PublicKey.ExportSubjectPublicKeyInfo())] = 0x04;
        var damaged = PemEncoding.WriteString("CERTIFICATE", bytes) + "\n";

        SubjectsFor("CN=Root", Root + damaged).ShouldBe("CN=Root");
        Should.Throw<CryptographicException>(() => SubjectsFor("CN=Root", damaged + Root));
    }

    [Fact]
    public void Runtime_has_the_members_that_control_its_root_store() =>
        (RuntimeRootStore.Find() is not null).ShouldBe(OperatingSystem.IsLinux());

    private static string PemOf(X509Certificate2 certificate) => certificate.ExportCertificatePem() + "\n";

    private static string SubjectsFor(string issuer, params string[] files)
    {
        var candidates = CandidateRoots.Select(files.Select(TrustFile.Parse), [new X500DistinguishedName(issuer)]);
        return string.Join(' ', candidates.Select(candidate => candidate.Subject));
    }
}
