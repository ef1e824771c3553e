using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Binding;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Guards;

/// <summary>Forms that exceed a limit, or that arrive without their cookie, on the real web server.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class FormLimitTests(SharedBrowserTestHost shared)
{
    private const string Editor = "/new-policy";

    private static readonly string TooLong = new string('x', BodyReader.MaxBytes) + "</textarea><b>&end";

    [Fact]
    public async Task Policy_over_the_limit_returns_413_and_can_be_shortened_and_submitted_again()
    {
        using var olga = await OperatorAsync();
        var token = await olga.FormTokenAsync(Editor);

        var refused = await olga.PostFormAsync(Editor, [token, ("name", "too-large"), ("view", "json"), ("json", TooLong)]);

        refused.Status.ShouldBe(413);
        refused.VisibleText().ShouldContain("at most 256 KiB");
        var kept = FormFields.AllOf(refused.Text, Editor);
        kept.ShouldBe([token, ("name", "too-large"), ("view", "json"), ("json", TooLong)]);
        var shortened = await olga.PostFormAsync(Editor, kept.With(("json", "{}"), ("action", "json")));
        shortened.Status.ShouldBe(200);
    }

    [Fact]
    public async Task Every_form_over_the_limit_returns_413_with_its_text()
    {
        using var olga = await OperatorAsync();
        var paths = shared.Site.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains("POST") == true)
            .Select(endpoint => PathOf(endpoint.RoutePattern))
            .Where(path => path.Split('/')[1] is not ("api" or "scim" or "mcp"))
            .ToList();

        paths.ShouldContain("/r/x");
        foreach (var path in paths)
        {
            var refused = await olga.PostFormAsync(path, [("text", TooLong)]);
            (path, refused.Status).ShouldBe((path, 413));
            refused.Text.Contains("&amp;end</textarea>", StringComparison.Ordinal).ShouldBeTrue(path);
        }
    }

    [Theory]
    [InlineData(4999, 200)]
    [InlineData(5000, 413)]
    public async Task Form_can_have_5000_fields(int count, int status)
    {
        using var olga = await OperatorAsync();
        var fields = Enumerable.Range(4, count - 3).Select(index => ($"f{index}", $"v{index}"));

        var page = await olga.PostFormAsync(
            Editor, [await olga.FormTokenAsync(Editor), ("view", "json"), ("action", "json"), ("json", "{}"), .. fields]);

        page.Status.ShouldBe(status);
        page.Text.Contains("at most 5,000 fields", StringComparison.Ordinal).ShouldBe(status == 413);
        page.Text.Contains("f4999: v4999", StringComparison.Ordinal).ShouldBe(status == 413);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Form_that_is_too_large_to_keep_says_how_to_get_the_text_back(bool isChunked)
    {
        using var olga = await OperatorAsync();

        var refused = await olga.PostFormAsync(
            Editor, [("json", new string('x', 8 * 1024 * 1024))], isChunked ? [("Transfer-Encoding", "chunked")] : []);

        refused.Status.ShouldBe(413);
        refused.VisibleText().ShouldContain("Back button");
        refused.Text.ShouldNotContain("xxxx");
    }

    [Theory]
    [InlineData("comment", true)]
    [InlineData("password", false)]
    public async Task Signed_out_user_gets_text_back_but_never_a_password(string field, bool isKept)
    {
        using var visitor = shared.Site.Visitor();
        foreach (var path in new[] { Editor, "/r/x", "/sign-in" })
        {
            var refused = await visitor.PostFormAsync(path, [(field, TooLong)], ("Sec-Fetch-Site", "same-origin"));

            refused.Status.ShouldBe(413, path);
            refused.Text.Contains("xxxx", StringComparison.Ordinal).ShouldBe(isKept, path);
        }
    }

    [Fact]
    public async Task Form_without_its_cookie_names_PublicUrl()
    {
        await using var site = await Accounts.LocalSite.StartAsync("sqlite", ("PublicUrl", "https://approvals.example.com"));
        var setup = (await site.Invitations.IssueSetupLinkAsync(default))!.Path;
        using var browser = site.Host.Visitor();
        foreach (var path in new[] { setup, "/sign-in" })
        {
            // The client, like a browser, does not send a Secure cookie over HTTP.
            var refused = await Accounts.LocalSite.SubmitAsync(browser, path, ("name", "ann@example.com"), ("password", "walnut ferry"));

            refused.Status.ShouldBe(400);
            refused.VisibleText().ShouldContain("PublicUrl setting, https://approvals.example.com, differs");
            refused.VisibleText().ShouldNotContain("expired");
        }
    }

    [Fact]
    public async Task Form_with_its_cookie_and_an_invalid_token_has_expired()
    {
        using var olga = await OperatorAsync();

        var refused = await olga.PostFormAsync(Editor, [(BrowserClient.TokenField, "outdated"), (new string('k', 5000), "long name")]);

        refused.Status.ShouldBe(400);
        refused.VisibleText().ShouldContain("This form has expired");
    }

    private static string PathOf(RoutePattern route) =>
        string.Concat(route.PathSegments.Select(segment => "/" + (segment.Parts[0] is RoutePatternLiteralPart part ? part.Content : "x")));

    private Task<BrowserClient> OperatorAsync() => shared.Site.SignedInAsync("form-limits@company.com", "operator, requester, approver");
}
