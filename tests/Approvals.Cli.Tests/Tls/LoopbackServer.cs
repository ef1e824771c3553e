using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;

namespace Approvals.Cli.Tests.Tls;

/// <summary>An HTTPS server with any certificate chain. It records requests, and approves everything.</summary>
internal sealed class LoopbackServer : IAsyncDisposable
{
    private readonly WebApplication application;
    private readonly JsonNode approval = JsonNode.Parse(FakeService.Approval("approved"))!;

    private LoopbackServer(X509Certificate2[]? chain)
    {
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, endpoint => Secure(endpoint, chain)));
        application = builder.Build();
        application.Run(AnswerAsync);
    }

    /// <summary>The path of each request, followed by its Upgrade header.</summary>
    public ConcurrentQueue<string> Requests { get; } = new();

    public string Url => application.Urls.Single();

    /// <param name="chain">Starts with a certificate of <see cref="Chains.Server"/>. Null selects plain HTTP.</param>
    public static async Task<LoopbackServer> StartAsync(X509Certificate2[]? chain)
    {
        var server = new LoopbackServer(chain);
        await server.application.StartAsync();
        return server;
    }

    public static SslServerAuthenticationOptions OptionsOf(X509Certificate2[] chain)
    {
        var leaf = chain[0].CopyWithPrivateKey(Chains.Server.Key);
        var context = SslStreamCertificateContext.Create(leaf, new X509Certificate2Collection(chain[1..]), offline: true);
        return new SslServerAuthenticationOptions { ServerCertificateContext = context };
    }

    public ValueTask DisposeAsync() => application.DisposeAsync();

    /// <summary>Uses a callback, because Kestrel otherwise refuses a certificate with the wrong key usage.</summary>
    private static void Secure(ListenOptions endpoint, X509Certificate2[]? chain)
    {
        if (chain is not null)
            endpoint.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(OptionsOf(chain)) });
    }

    private async Task AnswerAsync(HttpContext context)
    {
        var path = context.Request.Path.ToString();
        Requests.Enqueue($"{path} {context.Request.Headers.Upgrade}".TrimEnd());
        if (path == "/api/approvals")
        {
            // The CLI runs a command only if the approval has the context that it sent.
            var request = await JsonNode.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted);
            approval["context"] = request!["context"]!.DeepClone();
        }

        context.Response.Headers["Approval-Status"] = "approved";
        var result = path switch
        {
            "/issuer.cer" => Results.Bytes(Chains.IssuerCertificate.RawData),
            "/token" => Results.Text("""{"value":"secret"}""", "application/json"),
            "/api/me" => Results.Text("""{"principal":"service:ci","roles":[],"groups":[]}""", "application/json"),
            _ when path.StartsWith("/api/approvals", StringComparison.Ordinal) => Results.Text(approval.ToJsonString(), "application/json"),
            _ => Results.NotFound(),
        };
        await result.ExecuteAsync(context);
    }
}
