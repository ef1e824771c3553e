using System.Net;
using System.Net.Http.Json;
using System.Text.RegularExpressions;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>
/// An HTTP client that acts as a browser: it keeps cookies, sends forms and states where a request comes from (Sec-Fetch-Site).
/// It follows no redirects, because tests check them.
/// </summary>
public sealed partial class BrowserClient : IDisposable
{
    public const string TokenField = "__RequestVerificationToken";

    private readonly HttpClient client;

    /// <param name="certificate">The SHA-1 of the only certificate that the client trusts; null: as the system does.</param>
    public BrowserClient(Uri site, string? certificate = null)
    {
        var handler = new SocketsHttpHandler { CookieContainer = Cookies, AllowAutoRedirect = false };
        if (certificate is not null)
            handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) => shown?.GetCertHashString() == certificate;
        client = new HttpClient(handler) { BaseAddress = site };
    }

    /// <param name="client">A client that keeps its own cookies and follows no redirects.</param>
    public BrowserClient(HttpClient client) => this.client = client;

    public CookieContainer Cookies { get; } = new();

    public Task<BrowserResponse> GetAsync(string path, params (string Name, string Value)[] headers) => SendAsync(HttpMethod.Get, path, null, headers);

    public async Task<BrowserResponse> SendAsync(HttpMethod method, string path, HttpContent? content, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, path) { Content = content };
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value).ShouldBeTrue();
        using var response = await client.SendAsync(request);
        return new BrowserResponse(response, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Sends a same-origin request, as a script on a page of the service does.</summary>
    public Task<BrowserResponse> CallAsync(HttpMethod method, string path, object? body = null) =>
        SendAsync(method, path, body is null ? null : JsonContent.Create(body), ("Sec-Fetch-Site", "same-origin"));

    public Task<BrowserResponse> PostFormAsync(string path, (string Name, string Value)[] fields, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Post, path, new FormUrlEncodedContent(fields.Select(field => KeyValuePair.Create(field.Name, field.Value))), headers);

    /// <summary>The name and the value of the antiforgery field in the forms of this page.</summary>
    public async Task<(string, string)> FormTokenAsync(string page = "/sign-in") =>
        (TokenField, TokenValue().Match((await GetAsync(page)).Text).Groups["token"].Value);

    public async Task<BrowserResponse> SignInAsync(string name, string roles = "requester, approver", string groups = "", string returnUrl = "/") =>
        await PostFormAsync("/sign-in", [await FormTokenAsync(), ("name", name), ("roles", roles), ("groups", groups), ("returnUrl", returnUrl)], ("Sec-Fetch-Site", "same-origin"));

    public void Dispose() => client.Dispose();

    [GeneratedRegex("""name="__RequestVerificationToken"[^>]*value="(?<token>[^"]+)""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex TokenValue();
}
