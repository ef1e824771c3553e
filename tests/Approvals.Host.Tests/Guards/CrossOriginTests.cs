using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Guards;

/// <summary>CORS: pages of the origins that the operator lists may call the API with a token, and never with the cookie.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class CrossOriginTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    private const string Portal = SharedBrowserTestHost.Portal;

    [Fact]
    public async Task Listed_origin_may_call_the_API_with_a_token_and_read_the_response()
    {
        using var page = site.Visitor();
        var asked = await page.SendAsync(
            HttpMethod.Options, "/api/approvals", null,
            ("Origin", Portal), ("Access-Control-Request-Method", "POST"), ("Access-Control-Request-Headers", "authorization,content-type"));
        asked.Status.ShouldBe(204);
        asked.Header("Access-Control-Allow-Origin").ShouldBe(Portal);
        foreach (var name in new[] { "Authorization", "Content-Type", "Idempotency-Key", "Last-Event-ID", "Cache-Control", "traceparent" })
            asked.Header("Access-Control-Allow-Headers").ShouldNotBeNull().Split(',').ShouldContain(name);
        asked.Header("Access-Control-Allow-Credentials").ShouldBeNull();
        var refused = await page.GetAsync("/api/approvals/pending", ("Origin", Portal));
        refused.Status.ShouldBe(401);
        refused.Header("Access-Control-Allow-Origin").ShouldBe(Portal, "a page has to see why it was refused");
    }

    [Fact]
    public async Task Listed_origin_may_read_the_keys_that_verify_receipts()
    {
        using var page = site.Visitor();
        var keys = await page.GetAsync("/.well-known/jwks.json", ("Origin", Portal));
        keys.Status.ShouldBe(200);
        keys.Header("Access-Control-Allow-Origin").ShouldBe(Portal);
        (await page.GetAsync("/.well-known/jwks.json")).Header("Vary").ShouldBe("Origin", "a shared cache must not answer the portal with this");
    }

    [Theory]
    [InlineData("https://evil.example")]
    [InlineData("https://portal.example.com.evil.example")]
    [InlineData("http://portal.example.com")]
    [InlineData("null")]
    public async Task Unlisted_origin_gets_no_CORS_headers(string origin)
    {
        using var page = site.Visitor();
        (await page.GetAsync("/api/approvals/pending", ("Origin", origin))).Header("Access-Control-Allow-Origin").ShouldBeNull();
        (await page.SendAsync(HttpMethod.Options, "/api/approvals", null, ("Origin", origin), ("Access-Control-Request-Method", "POST")))
            .Header("Access-Control-Allow-Origin").ShouldBeNull();
    }

    [Fact]
    public async Task Call_with_a_cookie_needs_the_JSON_type()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        using var text = new StringContent("""{"title":"Deploy"}""");

        (await ann.SendAsync(HttpMethod.Post, "/api/approvals", text, ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(415);
    }

    [Fact]
    public async Task Listed_origin_cannot_read_the_pages_of_the_service()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        (await ann.GetAsync("/sign-in", ("Origin", Portal))).Header("Access-Control-Allow-Origin").ShouldBeNull();
    }
}
