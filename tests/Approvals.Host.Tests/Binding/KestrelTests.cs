using System.Net;
using System.Net.WebSockets;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;
using Approvals.Http.Binding;

namespace Approvals.Host.Tests.Binding;

/// <summary>What depends on the real server, because the server in memory of other tests has no limits and no HTTP/2.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class KestrelTests(SharedBrowserTestHost shared)
{
    [Fact]
    public async Task Body_of_unknown_length_that_is_too_large_returns_413_to_a_known_caller_and_401_to_an_anonymous_one()
    {
        using var client = new HttpClient { BaseAddress = shared.Site.Url };
        (await StatusAsync(User.Of("ci", ["requester"]))).ShouldBe(413);
        (await StatusAsync(null)).ShouldBe(401);

        async Task<int> StatusAsync(User? user)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/api/approvals") { Content = new ByteArrayContent(new byte[BodyReader.MaxBytes + 1]) };
            request.Content.Headers.ContentType = new("application/json");
            request.Headers.TransferEncodingChunked = true;
            if (user is not null)
                request.Headers.Authorization = new("Bearer", user.Token);
            using var response = await client.SendAsync(request);
            return (int)response.StatusCode;
        }
    }

    /// <summary>Browsers use HTTP/2 where the service itself serves TLS, and then open a WebSocket with CONNECT (RFC 8441).</summary>
    [Fact]
    public async Task Page_of_the_service_and_no_other_page_opens_the_stream_over_HTTP2()
    {
        await using var site = BrowserTestHost.Start(
            ("urls", "https://127.0.0.1:0"),
            ("Kestrel:Certificates:Default:Path", TestAuthority.Trusted.Certificate),
            ("Kestrel:Certificates:Default:KeyPath", TestAuthority.Trusted.Key));
        using var ann = await site.SignedInAsync("ann@company.com");
        using var browser = new HttpMessageInvoker(new SocketsHttpHandler { CookieContainer = ann.Cookies });

        await using var listener = await ListenAsync(site.Url.GetLeftPart(UriPartial.Authority));
        (await listener.PositionAsync()).ShouldBe(0);
        (await Should.ThrowAsync<WebSocketException>(ListenAsync("https://evil.example"))).Message.ShouldContain("403");

        async Task<StreamListener> ListenAsync(string origin)
        {
            var socket = new ClientWebSocket();
            socket.Options.HttpVersion = HttpVersion.Version20;
            socket.Options.HttpVersionPolicy = HttpVersionPolicy.RequestVersionExact;
            socket.Options.SetRequestHeader("Origin", origin);
            var stream = new UriBuilder(site.Url) { Scheme = Uri.UriSchemeWss, Path = "/api/stream", Query = "since=0" };
            await socket.ConnectAsync(stream.Uri, browser, CancellationToken.None);
            return new StreamListener(socket);
        }
    }
}
