using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Approvals.Cli.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Approvals.Cli.Tests.Tls;

/// <summary>Every kind of connection, against a server whose certificate the machine does not trust.</summary>
[Trait("Tier", "Release")]
public sealed class PrivateAuthorityTests : IAsyncLifetime
{
    private const string Remedy = "To trust a private certificate authority, set SSL_CERT_FILE";
    private const string Caller = """{"principal":"service:ci","roles":[],"groups":[]}""";

    private const string Hook = """
        approvals hook claude-code <<< '{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"},"tool_use_id":"t"}'
        """;

    private const string ActionsJob = """
        unset APPROVALS_TOKEN
        APPROVALS_OIDC_AUDIENCE=approvals ACTIONS_ID_TOKEN_REQUEST_URL=$APPROVALS_URL ACTIONS_ID_TOKEN_REQUEST_TOKEN=secret approvals whoami
        """;

    private const string Proxy = """
        call='{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"agent","version":"1"}}'
        coproc approvals mcp --proxy "$APPROVALS_URL/mcp"
        echo '{"jsonrpc":"2.0","id":1,"method":"initialize","params":'"$call}" >&"${COPROC[1]}"
        head -n 1 <&"${COPROC[0]}"
        """;

    private readonly ScratchFolder folder = new();
    private readonly X509Certificate2 certificate = NewCertificate();
    private readonly WebApplication server;

    public PrivateAuthorityTests()
    {
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, endpoint => endpoint.UseHttps(certificate)));
        server = builder.Build();
        server.MapGet("/api/me", () => Results.Text(Caller, "application/json"));
    }

    public Task InitializeAsync() => server.StartAsync();

    public async Task DisposeAsync()
    {
        await server.DisposeAsync();
        certificate.Dispose();
        folder.Dispose();
    }

    [Theory]
    [InlineData("approvals whoami")]
    [InlineData("approvals login --allow vote")]
    [InlineData("approvals receipt verify - --jwks $APPROVALS_URL/keys <<< a.b.c")]
    [InlineData("GITHUB_API_URL=$APPROVALS_URL GITHUB_TOKEN=secret approvals github attach --org acme --environment live --app gate")]
    [InlineData(ActionsJob)]
    public async Task Command_fails_with_the_cause_and_the_remedy(string script)
    {
        using var shell = Start(script);
        var run = await shell.EndAsync();

        run.Exit.ShouldBe(1, run.Error);
        run.Error.ShouldContain("UntrustedRoot");
        run.Error.ShouldContain(Remedy);
        run.Error.ShouldNotContain("server is running");
    }

    [Fact]
    public async Task Waiting_command_names_the_remedy_while_it_retries()
    {
        using var shell = Start($"approvals wait {FakeService.Id}");
        await shell.SaysAsync(Remedy);
        shell.Error.ShouldNotContain("The SSL connection could not be established");
    }

    [Theory]
    [InlineData(Hook, "The tool call was denied")]
    [InlineData(Proxy, "The call to the upstream server failed")]
    public async Task Agent_reads_the_remedy(string script, string outcome)
    {
        using var shell = Start(script);
        var run = await shell.EndAsync();

        run.Output.ShouldContain(outcome);
        run.Output.ShouldContain(Remedy);
        run.Output.ShouldNotContain("when the server is back");
    }

    [Fact]
    public async Task Remedy_makes_the_certificate_trusted()
    {
        var file = folder.Write("authority.pem", certificate.ExportCertificatePem());
        using var shell = Start($"SSL_CERT_FILE='{file}' approvals whoami");
        var run = await shell.EndAsync();

        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("service:ci");
    }

    private static X509Certificate2 NewCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=approvals", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
    }

    private Shell Start(string script) => new(
        script,
        ("APPROVALS_URL", server.Urls.Single()), ("APPROVALS_TOKEN", "secret"), ("XDG_CONFIG_HOME", folder.Root),
        ("no_proxy", "127.0.0.1"));
}
