using Approvals.Cli.Tests.Support;
using Approvals.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Cli.Tests.Tls;

/// <summary>An invalid certificate gets the advice for its own errors, and no other.</summary>
[Trait("Tier", "Release")]
public sealed class CertificateAdviceTests : IDisposable
{
    private const string Expired = "The certificate expired on ";
    private const string IssuerExpired = "The certificate of an issuer expired on ";
    private const string NotYetValid = "The certificate is not valid until ";
    private const string OtherHost = "The certificate is for another host. Check the URL, or install a certificate for 127.0.0.1.";
    private const string UnknownIssuer = "To trust a private certificate authority";

    private const string ActionsJob = """
        unset APPROVALS_TOKEN
        APPROVALS_OIDC_AUDIENCE=approvals ACTIONS_ID_TOKEN_REQUEST_URL=$APPROVALS_URL ACTIONS_ID_TOKEN_REQUEST_TOKEN=secret approvals whoami
        """;

    private const string Hook = """
        approvals hook claude-code <<< '{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"},"tool_use_id":"t"}'
        """;

    private const string Fetch = "approvals receipt verify - --jwks $APPROVALS_URL/keys <<< a.b.c";

    private static readonly string[] AllAdvice = [Expired, IssuerExpired, NotYetValid, OtherHost, UnknownIssuer];

    private readonly ScratchFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("expired", Expired)]
    [InlineData("expired issuer", IssuerExpired)]
    [InlineData("not yet valid", NotYetValid)]
    [InlineData("wrong host", OtherHost)]
    [InlineData("unknown private CA", UnknownIssuer)]
    [InlineData("expired, self-signed and for another host", Expired, OtherHost, UnknownIssuer)]
    [InlineData("wrong usage")]
    public async Task Command_names_the_cause(string chain, params string[] advice)
    {
        var run = await RunAsync(chain, Fetch);

        run.Exit.ShouldBe(1, run.Error);
        AdviceIn(run.Error).ShouldBe(advice, run.Error);
    }

    [Theory]
    [InlineData("approvals whoami")]
    [InlineData("approvals login --allow vote")]
    [InlineData(ActionsJob)]
    [InlineData(Hook)]
    public async Task Other_connections_name_the_cause(string script)
    {
        var run = await RunAsync("expired", script);

        AdviceIn(run.Output + run.Error).ShouldBe([Expired], run.Output + run.Error);
    }

    [Fact]
    public async Task Client_library_names_the_cause()
    {
        await using var server = await LoopbackServer.StartAsync(Chains.Of("expired, self-signed and for another host").Sent);
        var services = new ServiceCollection();
        services.AddApprovalsClient(options => (options.Address, options.MaxAttempts) = (new Uri(server.Url), 1));
        await using var provider = services.BuildServiceProvider();
        var client = provider.GetRequiredService<ApprovalsClient>();

        var failure = await Should.ThrowAsync<ApprovalsException>(() => client.GetAsync(Guid.Empty));

        AdviceIn(failure.Message).ShouldBe([Expired, OtherHost, UnknownIssuer]);
    }

    [Fact]
    public async Task Port_without_TLS_gets_no_advice_about_certificates()
    {
        await using var server = await LoopbackServer.StartAsync(null);

        var run = await Shell.RunAsync(Fetch, SettingsFor(server.Url.Replace("http:", "https:", StringComparison.Ordinal)));

        AdviceIn(run.Error).ShouldBeEmpty();
    }

    private static string[] AdviceIn(string text)
    {
        text.ShouldContain("The TLS handshake failed");
        return Array.FindAll(AllAdvice, advice => text.Contains(advice, StringComparison.Ordinal));
    }

    private async Task<Run> RunAsync(string chain, string script)
    {
        var (sent, stored) = Chains.Of(chain);
        var trusted = folder.Write("trusted.pem", string.Join('\n', stored.Select(certificate => certificate.ExportCertificatePem())));
        await using var server = await LoopbackServer.StartAsync(sent);

        var run = await Shell.RunAsync(script, [.. SettingsFor(server.Url), ("SSL_CERT_FILE", trusted)]);

        server.Requests.ShouldBeEmpty();
        return run;
    }

    private (string Name, string Value)[] SettingsFor(string url) =>
        [("APPROVALS_URL", url), ("APPROVALS_TOKEN", "secret"), ("XDG_CONFIG_HOME", folder.Root), ("no_proxy", "127.0.0.1")];
}
