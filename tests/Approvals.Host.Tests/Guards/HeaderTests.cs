using System.Net.Http.Json;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Guards;

/// <summary>The security headers of the responses.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class HeaderTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    private static readonly string[] Everything =
    [
        "/", "/history", "/statistics", "/notifications", "/settings", "/cluster", "/audit", "/sign-in", "/docs/index.html", "/docs/errors", "/docs/guide", "/docs/guide/api",
        "/openapi/v1.json", "/api/approvals/pending", "/health/ready", "/nothing-here",
    ];

    [Fact]
    public async Task Every_response_forbids_content_sniffing_framing_and_inline_scripts()
    {
        using var ann = await site.SignedInAsync("ann@company.com", "requester, approver, auditor, operator");
        using var ci = site.Visitor();
        var body = JsonContent.Create(new { title = "Headers", approvers = new[] { "user:nobody@company.com" } });
        var bearer = "Bearer " + Tokens.Create("ci@company.com", ["requester"], []);
        var created = await ci.SendAsync(HttpMethod.Post, "/api/approvals", body, ("Authorization", bearer));
        var reviewView = $"/approvals/{created.Json.GetProperty("id").GetString()}/review";
        (await ann.GetAsync(reviewView)).Status.ShouldBe(200);
        foreach (var path in Everything.Append(reviewView))
        {
            var answer = await ann.GetAsync(path);
            answer.Header("X-Content-Type-Options").ShouldBe("nosniff", path);
            answer.Header("Referrer-Policy").ShouldBe("same-origin", path);
            var policy = answer.Header("Content-Security-Policy").ShouldNotBeNull(path);
            policy.ShouldStartWith("default-src 'none'", Case.Sensitive, path);
            policy.ShouldContain("frame-ancestors 'none'", Case.Sensitive, path);
            policy.ShouldNotContain("script-src 'self' 'unsafe", Case.Sensitive, path);
            if (path is not ("/docs/index.html" or "/docs/errors"))
                policy.ShouldNotContain("unsafe", Case.Sensitive, path);
            answer.Header("Server").ShouldBeNull(path);
            answer.Header("Strict-Transport-Security").ShouldBeNull(path);
        }
    }

    [Fact]
    public async Task Pages_have_a_permissions_policy_and_responses_are_not_stored()
    {
        using var anyone = site.Visitor();
        var page = await anyone.GetAsync("/sign-in");
        page.Header("Permissions-Policy").ShouldNotBeNull().ShouldContain("camera=()");
        page.Header("Cross-Origin-Opener-Policy").ShouldBe("same-origin");
        page.Header("Cache-Control").ShouldNotBeNull().ShouldContain("no-store");
        (await anyone.GetAsync("/api/approvals/pending")).Header("Cache-Control").ShouldBe("no-store");
    }

    [Fact]
    public async Task HTTPS_responses_have_Strict_Transport_Security()
    {
        await using var own = BrowserTestHost.Start(("PublicUrl", "https://approvals.example.com"));
        using var anyone = own.Visitor();
        (await anyone.GetAsync("/sign-in")).Header("Strict-Transport-Security").ShouldBe("max-age=31536000");
    }
}
