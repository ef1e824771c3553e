using System.Buffers.Text;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Testing;

/// <summary>
/// An OpenID issuer of workload tokens (RS256). It does not use the code of the service. <see cref="PlatformClaims"/> has the claims of
/// the platforms.
/// </summary>
public sealed class LocalIssuer : IDisposable
{
    public const string Audience = "https://approvals.example.com";

    public const string GitHub = "https://token.actions.githubusercontent.com";

    public const string GitLab = "https://gitlab.com";

    public const string Kubernetes = "https://kubernetes.default.svc.cluster.local";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("issuer");
    private readonly Lock _gate = new();
    private HttpListener? _listener;
    private RSA _key = RsaKeys.Rent();
    private string _keyId = Guid.NewGuid().ToString("N");

    /// <summary>An issuer whose keys the server reads from <see cref="JwksFile"/>, so its address is never called.</summary>
    public LocalIssuer(string issuer = GitHub)
    {
        Issuer = issuer;
        File.WriteAllText(JwksFile, KeySet());
    }

    public string Issuer { get; }

    public string JwksFile => Path.Combine(_folder.FullName, "jwks.json");

    /// <summary>The clock for the times in a token. Set it to the server's clock if a test moves that.</summary>
    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>An issuer that serves its discovery document and keys on loopback.</summary>
    public static LocalIssuer WithDiscovery()
    {
        var issuer = new LocalIssuer(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{Ports.Free()}"));
        var listener = new HttpListener();
        listener.Prefixes.Add($"{issuer.Issuer}/");
        listener.Start();
        issuer._listener = listener;
        _ = issuer.ServeAsync(listener);
        return issuer;
    }

    /// <summary>The settings of one entry of <c>Auth:Workloads</c> for this issuer.</summary>
    /// <param name="claim">A claim that the entry requires: its name, or a JSON Pointer for a nested claim.</param>
    /// <param name="sameRun">The claims that identify a run. Without them, the server uses <c>sub</c>.</param>
    public Dictionary<string, string?> Settings(
        string service,
        string claim,
        string pattern,
        IReadOnlyList<string>? sameRun = null,
        string? initiator = null,
        int index = 0)
    {
        var entry = string.Create(CultureInfo.InvariantCulture, $"Auth:Workloads:{index}");
        var settings = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            [$"{entry}:Issuer"] = Issuer,
            [$"{entry}:Audience"] = Audience,
            [$"{entry}:Service"] = service,
            [$"{entry}:Claims:{claim}"] = pattern,
        };
        if (_listener is null)
            settings[$"{entry}:JwksFile"] = JwksFile;
        if (initiator is not null)
            settings[$"{entry}:Initiator"] = initiator;
        foreach (var (position, name) in (sameRun ?? []).Index())
            settings[string.Create(CultureInfo.InvariantCulture, $"{entry}:SameRun:{position}")] = name;
        return settings;
    }

    /// <summary>A token with these claims. Adds <c>iss</c>, <c>aud</c>, <c>jti</c> and the times, unless the claims have them.</summary>
    /// <param name="lifetime">The time until <c>exp</c>: five minutes by default, and negative for an expired token.</param>
    public string Token(JsonObject claims, string audience = Audience, TimeSpan? lifetime = null)
    {
        var now = Time.GetUtcNow();
        var expires = now + (lifetime ?? TimeSpan.FromMinutes(5));
        var issued = expires > now ? now : expires.AddMinutes(-5);
        var payload = claims.DeepClone().AsObject();
        payload.TryAdd("iss", Issuer);
        payload.TryAdd("aud", audience);
        payload.TryAdd("jti", Guid.NewGuid().ToString());
        payload.TryAdd("iat", issued.ToUnixTimeSeconds());
        payload.TryAdd("nbf", issued.ToUnixTimeSeconds());
        payload.TryAdd("exp", expires.ToUnixTimeSeconds());
        return Sign(payload.ToJsonString());
    }

    /// <summary>A token with exactly this text as its payload.</summary>
    public string Sign(string payload)
    {
        lock (_gate)
        {
            var header = JsonSerializer.Serialize(new { alg = "RS256", typ = "JWT", kid = _keyId });
            var signed = $"{Encode(header)}.{Encode(payload)}";
            var signature = _key.SignData(Encoding.ASCII.GetBytes(signed), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
            return $"{signed}.{Base64Url.EncodeToString(signature)}";
        }
    }

    /// <summary>Replaces the key, in <see cref="JwksFile"/> too.</summary>
    public void RotateKey()
    {
        lock (_gate)
        {
            // The replaced key is not returned, so that no later rotation brings it back.
            _key.Dispose();
            _key = RsaKeys.Rent();
            _keyId = Guid.NewGuid().ToString("N");
        }

        File.WriteAllText(JwksFile, KeySet());
    }

    public void Dispose()
    {
        _listener?.Close();
        RsaKeys.Return(_key);
        _folder.Delete(recursive: true);
    }

    private static string Encode(string text) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(text));

    private string KeySet()
    {
        lock (_gate)
        {
            var key = _key.ExportParameters(includePrivateParameters: false);
            var n = Base64Url.EncodeToString(key.Modulus);
            var e = Base64Url.EncodeToString(key.Exponent);
            return JsonSerializer.Serialize(new { keys = new[] { new { kty = "RSA", alg = "RS256", use = "sig", kid = _keyId, n, e } } });
        }
    }

    private async Task ServeAsync(HttpListener listener)
    {
        while (listener.IsListening)
        {
            try
            {
                var context = await listener.GetContextAsync();
                var document = context.Request.RawUrl == "/.well-known/openid-configuration"
                    ? JsonSerializer.Serialize(new { issuer = Issuer, jwks_uri = $"{Issuer}/keys" })
                    : KeySet();
                context.Response.ContentType = "application/json";
                context.Response.Close(Encoding.UTF8.GetBytes(document), willBlock: false);
            }
            catch (Exception ended) when (ended is HttpListenerException or ObjectDisposedException)
            {
                // The caller went away or the issuer was disposed; the loop's condition tells which.
            }
        }
    }
}
