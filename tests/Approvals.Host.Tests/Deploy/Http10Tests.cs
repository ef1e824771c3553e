using System.Net.Sockets;
using System.Text;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deploy;

/// <summary>Sends requests as a proxy does that speaks HTTP/1.0 to the server. No request has the ID that they name.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class Http10Tests(SharedBrowserTestHost shared)
{
    private const string Start = "POST /api/approvals/0199aaaa-0001-7000-8000-000000000009/start";
    private const string SecondRequest = "GET /health/live HTTP/1.0\r\n\r\n";

    private static readonly string Headers =
        $"Host: localhost\r\nAuthorization: Bearer {Tokens.Create("http-1.0", ["requester"], [])}\r\n";

    [Theory]
    [InlineData(Start + " HTTP/1.0", "", 404)]
    [InlineData(Start + " HTTP/1.0", "Connection: keep-alive\r\n", 404)]
    [InlineData(Start + " HTTP/1.0", "content-length: 0\r\n", 404)]
    [InlineData(Start + " HTTP/1.1", "Connection: close\r\n", 404)]
    [InlineData("PUT /api/groups/ops/members/ann HTTP/1.0", "", 403)]
    public async Task Request_without_a_body_reaches_the_API_however_it_is_split(string line, string header, int status)
    {
        var request = $"{line}\r\n{Headers}{header}\r\n";

        foreach (var size in (int[])[request.Length, 100, 1])
        {
            var response = await SendAsync(request, size);

            response.ShouldStartWith($"HTTP/1.1 {status}");
            response.ShouldContain("application/problem+json");
        }
    }

    [Fact]
    public async Task Body_with_a_length_is_read()
    {
        const string Body = """{"reportsResult":"yes"}""";
        var request = $"{Start} HTTP/1.0\r\n{Headers}Content-Type: application/json\r\nContent-Length: {Body.Length}\r\n\r\n{Body}";

        (await SendAsync(request, size: 50)).ShouldContain("reportsResult");
    }

    [Fact]
    public async Task Body_without_a_length_is_refused()
    {
        var request = $"{Start} HTTP/1.0\r\n{Headers}Connection: keep-alive\r\n\r\n{SecondRequest}";

        var response = await SendAsync(request, request.Length);

        response.ShouldStartWith("HTTP/1.1 400");
        response.ShouldNotContain("200 OK");
    }

    /// <summary>Sends the request in parts of the given size, and reads until the server closes the connection.</summary>
    private async Task<string> SendAsync(string request, int size)
    {
        using var client = new TcpClient { NoDelay = true };
        await client.ConnectAsync(shared.Site.Url.Host, shared.Site.Url.Port);
        foreach (var part in Encoding.ASCII.GetBytes(request).Chunk(size))
            await client.GetStream().WriteAsync(part);
        using var reader = new StreamReader(client.GetStream());
        return await reader.ReadToEndAsync().WaitAsync(Eventually.DefaultDeadline);
    }
}
