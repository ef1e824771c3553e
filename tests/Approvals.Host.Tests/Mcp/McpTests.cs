using System.Text;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Mcp;

/// <summary>Requests to the MCP endpoint that no MCP client sends.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class McpTests(SharedBrowserTestHost shared)
{
    [Theory]
    [InlineData("https://elsewhere.example.com")]
    [InlineData("null")]
    public async Task Foreign_origin_is_forbidden(string origin)
    {
        using var client = shared.Site.Visitor();
        using var body = new StringContent("""{"jsonrpc":"2.0","id":1,"method":"tools/list"}""", Encoding.UTF8, "application/json");
        var token = Testing.Tokens.Create("ci", ["requester"], []);
        var refused = await client.SendAsync(
            HttpMethod.Post, "/mcp", body,
            ("Authorization", "Bearer " + token), ("Accept", "application/json, text/event-stream"), ("Origin", origin));
        refused.Status.ShouldBe(403);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("text/plain")]
    [InlineData("application/json;;")]
    [InlineData("application/json; charset=nothing")]
    public async Task Body_that_is_not_JSON_in_UTF_8_is_refused(string? contentType)
    {
        using var client = shared.Site.Visitor();
        using var body = new ByteArrayContent(Encoding.UTF8.GetBytes("""{"jsonrpc":"2.0","id":1,"method":"tools/list"}"""));
        if (contentType is not null)
            body.Headers.TryAddWithoutValidation("Content-Type", contentType);
        var refused = await client.SendAsync(
            HttpMethod.Post, "/mcp", body, ("Authorization", "Bearer " + Testing.Tokens.Create("ci", ["requester"], [])), ("Accept", "application/json, text/event-stream"));
        refused.Status.ShouldBe(415);
    }
}
