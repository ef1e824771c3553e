using System.Security.Cryptography.X509Certificates;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Tls;

/// <summary>The packaged CLI accepts only valid certificates, and follows the trust settings of the system.</summary>
[Trait("Tier", "CI")]
public sealed class CertificateTrustTests : IDisposable
{
    /// <summary>Makes one request, and does not retry it.</summary>
    private const string Fetch = "approvals receipt verify - --jwks $APPROVALS_URL/keys <<< a.b.c";

    private const string Hook = """
        approvals hook claude-code <<< '{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"},"tool_use_id":"t"}'
        """;

    private const string Mcp = """
        call='{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"agent","version":"1"}}'
        coproc approvals mcp --proxy "$APPROVALS_URL/mcp"
        echo '{"jsonrpc":"2.0","id":1,"method":"initialize","params":'"$call}" >&"${COPROC[1]}"
        head -n 1 <&"${COPROC[0]}"
        input=${COPROC[1]}; exec {input}>&-; wait
        """;

    private const string GitHub =
        "GITHUB_API_URL=$APPROVALS_URL GITHUB_TOKEN=secret approvals github attach --org acme --environment live --app gate";

    private const string UserStores = "~/.dotnet/corefx/cryptography/x509stores";

    private readonly ScratchFolder folder = new();

    public CertificateTrustTests()
    {
        folder.Write("certs/unrelated.pem", new Party("Unrelated").NewRoot().ExportCertificatePem() + "\n");
        folder.Write("private/root.pem", Chains.RootCertificate.ExportCertificatePem() + "\n");
        File.WriteAllBytes(folder.PathOf("root.pfx"), Chains.RootCertificate.Export(X509ContentType.Pkcs12));
    }

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("valid", null)]
    [InlineData("cross-signed", null)]
    [InlineData("cross-signed by an expired root", null)]
    [InlineData("self-signed and trusted", null)]
    [InlineData("inside a name constraint", null)]
    [InlineData("completed by the store", null)]
    [InlineData("two roots with one name", null)]
    [InlineData("wrong host", "RemoteCertificateNameMismatch")]
    [InlineData("expired", "NotTimeValid")]
    [InlineData("not yet valid", "is not valid until")]
    [InlineData("wrong usage", "NotValidForUsage")]
    [InlineData("self-signed", "UntrustedRoot")]
    [InlineData("outside a name constraint", "HasNotPermittedNameConstraint")]
    [InlineData("incomplete", "PartialChain")]
    [InlineData("issuer is not a CA", "InvalidBasicConstraints")]
    [InlineData("impostor with the root's name", "NotSignatureValid")]
    [InlineData("unknown private CA", "PartialChain")]
    public async Task Only_a_valid_chain_is_accepted(string chain, string? fault)
    {
        var (sent, stored) = Chains.Of(chain);
        foreach (var certificate in stored)
            folder.Write($"certs/{certificate.Thumbprint}.pem", certificate.ExportCertificatePem());
        await using var server = await LoopbackServer.StartAsync(sent);

        var run = await FetchAsync(server, "", isAccepted: fault is null);

        run.Error.ShouldContain(fault ?? "404");
    }

    [Theory]
    [InlineData("unset SSL_CERT_DIR; SSL_CERT_FILE=private/root.pem", true)]
    [InlineData("SSL_CERT_DIR=absent:certs:private", true)]
    [InlineData("SSL_CERT_DIR=certs:.", false)]
    [InlineData($"mkdir -p {UserStores}/root; cp root.pfx {UserStores}/root", true)]
    [InlineData($"mkdir -p {UserStores}/disallowed; cp root.pfx {UserStores}/disallowed; SSL_CERT_DIR=private", false)]
    public async Task Trust_settings_apply(string settings, bool isAccepted)
    {
        await using var server = await LoopbackServer.StartAsync(Chains.Valid);

        await FetchAsync(server, settings, isAccepted);
    }

    [Theory]
    [InlineData(null, "valid", true)]
    [InlineData("valid", "valid", true)]
    [InlineData("valid", "expired", false)]
    [InlineData("wrong host", "valid", false)]
    public async Task Proxy_and_server_both_need_a_valid_certificate(string? proxyChain, string serverChain, bool isAccepted)
    {
        await using var server = await LoopbackServer.StartAsync(Chains.Of(serverChain).Sent);
        using var proxy = new LoopbackProxy(proxyChain is null ? null : Chains.Of(proxyChain).Sent, new Uri(server.Url).Port);

        await FetchAsync(server, $"export HTTPS_PROXY={proxy.Url} SSL_CERT_DIR=private", isAccepted);

        proxy.WasUsed.ShouldBeTrue();
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public async Task Issuer_is_downloaded_only_if_the_server_does_not_send_it(bool isSent, int downloads)
    {
        await using var repository = await LoopbackServer.StartAsync(null);
        var link = new X509AuthorityInformationAccessExtension(null, [$"{repository.Url}/issuer.cer"]);
        var leaf = Chains.Issuer.Certify(Chains.Server, [Party.HostName(), link]);
        X509Certificate2[] chain = isSent ? [leaf, Chains.Root.Certify(Chains.Issuer, [Party.CaRole, link])] : [leaf];
        await using var server = await LoopbackServer.StartAsync(chain);

        await FetchAsync(server, "SSL_CERT_DIR=private", isAccepted: true);

        repository.Requests.Count.ShouldBe(downloads);
    }

    [Theory]
    [InlineData(Hook, "/api/approvals")]
    [InlineData(Mcp, "/mcp")]
    [InlineData(GitHub, "/orgs/acme/repos")]
    [InlineData("approvals login --allow vote", "/api/device/code")]
    public async Task Other_connections_trust_a_root(string script, string path)
    {
        await using var server = await LoopbackServer.StartAsync(Chains.Valid);

        var run = await RunAsync(server, $"SSL_CERT_DIR=private\n{script}");

        server.Requests.ShouldContain(request => request == path, run.Output + run.Error);
    }

    [Fact]
    public async Task WebSocket_trusts_a_root()
    {
        await using var server = await LoopbackServer.StartAsync(Chains.Valid);

        using var shell = Start(server, "SSL_CERT_DIR=private approvals watch");

        await Eventually.Async(() => server.Requests.Any(request => request.EndsWith(" websocket", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Token_endpoint_of_GitHub_Actions_trusts_a_root()
    {
        await using var server = await LoopbackServer.StartAsync(Chains.Valid);

        var run = await RunAsync(server, """
            unset APPROVALS_TOKEN
            export ACTIONS_ID_TOKEN_REQUEST_URL=$APPROVALS_URL/token ACTIONS_ID_TOKEN_REQUEST_TOKEN=secret
            SSL_CERT_DIR=private APPROVALS_OIDC_AUDIENCE=approvals approvals whoami
            """);

        run.Exit.ShouldBe(0, run.Error);
        server.Requests.First().ShouldBe("/token");
    }

    private async Task<Run> FetchAsync(LoopbackServer server, string settings, bool isAccepted)
    {
        var run = await RunAsync(server, $"{settings}\n{Fetch}");
        server.Requests.Count.ShouldBe(isAccepted ? 1 : 0, run.Error);
        return run;
    }

    private async Task<Run> RunAsync(LoopbackServer server, string script)
    {
        using var shell = Start(server, script);
        return await shell.EndAsync();
    }

    /// <summary>Each test has a dedicated home folder, because .NET saves downloaded certificates there.</summary>
    private Shell Start(LoopbackServer server, string script) => new($$"""
        cd '{{folder.Root}}'
        unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY XDG_CONFIG_HOME
        mkdir home
        export HOME=$PWD/home SSL_CERT_FILE=absent SSL_CERT_DIR=certs APPROVALS_URL={{server.Url}} APPROVALS_TOKEN=secret
        approvals() { '{{TestedPrograms.Cli}}' "$@"; }
        {{script}}
        """);
}
