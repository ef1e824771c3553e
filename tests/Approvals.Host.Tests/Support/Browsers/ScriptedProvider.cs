using System.Collections.Concurrent;
using System.Collections.Specialized;
using System.Security.Cryptography;
using System.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>An in-process OpenID provider that gives the faulty answers which a certified provider never gives.</summary>
public sealed class ScriptedProvider : IAsyncDisposable
{
    private const string ClientId = "approvals";

    private static readonly RsaSecurityKey Key = new(RSA.Create(2048)) { KeyId = "first" };

    private readonly WebApplication app;
    private int issued;

    private ScriptedProvider()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        app = builder.Build();
        app.MapGet("/.well-known/openid-configuration", () => Results.Json(new
        {
            issuer = Issuer,
            jwks_uri = Issuer + "/keys",
            authorization_endpoint = Issuer + "/authorize",
            token_endpoint = Issuer + "/token",
            userinfo_endpoint = Issuer + "/userinfo",
            end_session_endpoint = Issuer + "/end",
            claims_supported = SupportedClaims,
        }));
        var publicKey = Key.Rsa.ExportParameters(includePrivateParameters: false);
        app.MapGet("/keys", () => Results.Json(new
        {
            keys = new[] { new { kty = "RSA", use = "sig", kid = Key.KeyId, n = Base64UrlEncoder.Encode(publicKey.Modulus), e = Base64UrlEncoder.Encode(publicKey.Exponent) } },
        }));
        app.MapGet("/userinfo", () => Results.Json(Claims));
        app.MapPost("/token", async (HttpRequest request) => Answer(await request.ReadFormAsync()));
    }

    public string Issuer => app.Urls.First().TrimEnd('/');

    /// <summary>The claims of the next ID token and userinfo response.</summary>
    public Dictionary<string, object> Claims { get; set; } = [];

    /// <summary>The claims that the discovery document lists.</summary>
    public IReadOnlyList<string> SupportedClaims { get; set; } = [];

    /// <summary>Responses that replace the next successful responses to a refresh token.</summary>
    public ConcurrentQueue<IResult> RefreshFaults { get; } = new();

    /// <summary>The refresh requests so far.</summary>
    public ConcurrentQueue<IFormCollection> Refreshes { get; } = new();

    /// <summary>The settings with which the service uses this provider.</summary>
    public (string Key, string Value)[] Settings => [("Auth:Oidc:Authority", Issuer), ("Auth:Oidc:ClientId", ClientId), ("Auth:Oidc:ClientSecret", "a-secret-of-the-tests")];

    public static async Task<ScriptedProvider> StartAsync()
    {
        var provider = new ScriptedProvider();
        await provider.app.StartAsync();
        return provider;
    }

    public static IResult Error(string code, int status = 400) => Results.Json(new { error = code }, statusCode: status);

    /// <summary>Follows the redirects of a sign-in, and returns the response to the callback.</summary>
    public static async Task<BrowserResponse> SignInAsync(BrowserClient client) =>
        await AcceptAsync(client, RequestOf(await client.GetAsync("/sign-in/provider")));

    /// <summary>Reads the authorization request from a redirect to the provider.</summary>
    public static NameValueCollection RequestOf(BrowserResponse redirect) =>
        HttpUtility.ParseQueryString(new Uri(redirect.Header("Location")!).Query);

    /// <summary>Answers an authorization request with an error, and returns the response to the callback.</summary>
    public static Task<BrowserResponse> RejectAsync(BrowserClient client, NameValueCollection request, string error) =>
        client.GetAsync($"/sign-in/callback?error={error}&state={Uri.EscapeDataString(request["state"]!)}");

    /// <summary>Answers an authorization request with a code, and returns the response to the callback.</summary>
    public static async Task<BrowserResponse> AcceptAsync(BrowserClient client, NameValueCollection request)
    {
        // The code is the nonce, so that the provider needs no state.
        return await client.GetAsync($"/sign-in/callback?code={Uri.EscapeDataString(request["nonce"]!)}&state={Uri.EscapeDataString(request["state"]!)}");
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }

    private IResult Answer(IFormCollection form)
    {
        var claims = new Dictionary<string, object>(Claims, StringComparer.Ordinal);
        if (form["grant_type"] == "refresh_token")
        {
            Refreshes.Enqueue(form);
            if (RefreshFaults.TryDequeue(out var fault))
                return fault;
        }
        else
        {
            claims["nonce"] = form["code"].ToString();
        }

        var token = new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
        {
            Issuer = Issuer,
            Audience = ClientId,
            Claims = claims,
            SigningCredentials = new(Key, SecurityAlgorithms.RsaSha256),
        });
        return Results.Json(new { token_type = "Bearer", access_token = "access", id_token = token, refresh_token = $"refresh-{Interlocked.Increment(ref issued)}" });
    }
}
