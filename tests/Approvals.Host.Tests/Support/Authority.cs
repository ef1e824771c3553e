using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Host.Tests.Support;

/// <summary>An OpenID provider on a loopback port. Tests can replace its signing key and make it fail.</summary>
public sealed class Authority : IAsyncDisposable
{
    /// <summary>Shared by all instances, because generating an RSA key takes longer than a test.</summary>
    private static readonly byte[] FirstKey = NewPrivateKey();

    private readonly WebApplication app;
    private int fetches;

    private Authority()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        app = builder.Build();
        app.MapGet("/.well-known/openid-configuration", () => Discover());
        app.MapGet("/keys", () => Results.Json(new { keys = new[] { PublicPart() } }));
    }

    public Uri Url => new(app.Urls.First());

    public string Issuer => Url.AbsoluteUri.TrimEnd('/');

    public int Fetches => Volatile.Read(ref fetches);

    public bool Broken { get; set; }

    public RsaSecurityKey Key { get; private set; } = KeyOf(FirstKey);

    public SigningCredentials Rs256 => new(Key, SecurityAlgorithms.RsaSha256);

    public static async Task<Authority> StartAsync()
    {
        var authority = new Authority();
        await authority.app.StartAsync();
        return authority;
    }

    public void RotateKey() => Key = KeyOf(NewPrivateKey());

    /// <summary>The public key as PEM. An attacker who knows only this key could try to use it as an HMAC secret.</summary>
    public byte[] PublicKeyPem() => System.Text.Encoding.UTF8.GetBytes(Key.Rsa.ExportSubjectPublicKeyInfoPem());

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }

    private static byte[] NewPrivateKey()
    {
        using var rsa = RSA.Create(2048);
        return rsa.ExportRSAPrivateKey();
    }

    private static RsaSecurityKey KeyOf(byte[] privateKey)
    {
        var rsa = RSA.Create();
        rsa.ImportRSAPrivateKey(privateKey, out _);
        return new(rsa) { KeyId = Guid.NewGuid().ToString("N") };
    }

    private IResult Discover()
    {
        Interlocked.Increment(ref fetches);
        return Broken ? Results.StatusCode(500) : Results.Json(new { issuer = Issuer, jwks_uri = Issuer + "/keys" });
    }

    private object PublicPart()
    {
        var parameters = Key.Rsa.ExportParameters(includePrivateParameters: false);
        return new
        {
            kty = "RSA",
            use = "sig",
            kid = Key.KeyId,
            n = Base64UrlEncoder.Encode(parameters.Modulus),
            e = Base64UrlEncoder.Encode(parameters.Exponent),
        };
    }
}
