using Approvals.Application.Callers;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.SignIn;

/// <summary>
/// The development sign-in accepts every name without a password. It works only in the Development environment and only from the same machine.
/// </summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class DevSignInTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task SignIn_with_a_name_leads_to_the_requested_page()
    {
        using var ann = site.Visitor();
        (await ann.GetAsync("/sign-in?returnUrl=/history%3Fstatus=approved")).Text.ShouldContain("value=\"/history?status=approved\"");
        var answer = await ann.SignInAsync("ann@company.com", "approver, auditor", "security, legal", "/history?status=approved");
        answer.Status.ShouldBe(303);
        answer.Header("Location").ShouldBe("/history?status=approved");
        (await ann.GetAsync("/api/approvals/statistics")).Status.ShouldBe(200, "an auditor may");
    }

    [Fact]
    public async Task SignIn_stores_the_groups_for_votes_through_other_channels()
    {
        using var dora = await site.SignedInAsync("dora@company.com", "approver", "security, legal");
        var known = site.Services.GetRequiredService<CallerResolver>();
        (await known.FindRightsAsync(Principal.User("dora@company.com"), default)).Groups.Count.ShouldBe(2, "a vote through Slack would not count for the group");
    }

    [Fact]
    public async Task SignIn_leads_to_an_address_with_letters_that_no_header_may_contain()
    {
        using var ann = site.Visitor();
        (await ann.SignInAsync("ann@company.com", returnUrl: "/history?q=k\u00e4se")).Header("Location").ShouldBe("/history?q=k%C3%A4se");
    }

    [MatrixTheory(3)]
    [InlineData("https://evil.example/")]
    [InlineData("//evil.example")]
    [InlineData("/\\evil.example")]
    [InlineData("\\\\evil.example")]
    [InlineData("/\t/evil.example")]
    [InlineData("/\n/evil.example")]
    [InlineData("javascript:alert(1)")]
    [InlineData("data:text/html,x")]
    [InlineData("http:evil.example")]
    [InlineData("evil.example")]
    [InlineData("")]
    public async Task SignIn_never_redirects_to_another_site(string returnUrl)
    {
        using var ann = site.Visitor();
        (await ann.SignInAsync("ann@company.com", returnUrl: returnUrl)).Header("Location").ShouldBe("/");
        (await ann.GetAsync("/sign-in?returnUrl=" + Uri.EscapeDataString(returnUrl))).Text.ShouldContain("name=\"returnUrl\" value=\"/\"");
    }

    [Theory]
    [InlineData("X-Forwarded-For", "127.0.0.1")]
    [InlineData("Forwarded", "for=127.0.0.1")]
    [InlineData("X-Real-IP", "203.0.113.7")]
    [InlineData("Via", "1.1 proxy")]
    [InlineData("Host", "approvals.example.com")]
    [InlineData("Host", "127.0.0.1.evil.example")]
    public async Task SignIn_through_a_proxy_or_another_host_name_is_refused(string header, string value)
    {
        using var ann = site.Visitor();
        var token = await ann.FormTokenAsync();
        (await ann.GetAsync("/sign-in", (header, value))).Text.ShouldNotContain("name=\"roles\"");
        var answer = await ann.PostFormAsync("/sign-in", [token, ("name", "ann@company.com")], (header, value));
        answer.Status.ShouldBe(403);
        answer.SetCookie("approvals").ShouldBeNull();
        (await ann.PostFormAsync("/sign-in", [token, ("name", "ann@company.com"), ("password", "")], (header, value))).SetCookie("approvals").ShouldBeNull();
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task SignIn_with_a_name_is_refused_in_production()
    {
        await using var own = BrowserTestHost.StartIn("Production");
        using var ann = own.Visitor();
        (await ann.GetAsync("/sign-in")).Text.ShouldNotContain("name=\"roles\"");
        (await ann.SignInAsync("ann@company.com")).Status.ShouldBe(403);
        (await ann.PostFormAsync("/sign-in", [await ann.FormTokenAsync(), ("name", "ann@company.com"), ("password", "")])).Status.ShouldBe(401);
    }

    [Fact]
    public async Task SignIn_without_the_antiforgery_token_of_the_visitor_is_refused()
    {
        using var ann = site.Visitor();
        using var mallory = site.Visitor();
        (await ann.PostFormAsync("/sign-in", [("name", "ann@company.com")])).Status.ShouldBe(400);
        (await ann.PostFormAsync("/sign-in", [await mallory.FormTokenAsync(), ("name", "mallory@company.com")])).Status.ShouldBe(400);
    }

    [Theory]
    [InlineData("", "approver", "", "The name is missing")]
    [InlineData("ann  smith", "approver", "", "consecutive spaces")]
    [InlineData("ann", "boss", "", "is not a valid role")]
    [InlineData("ann", "approver", "two  words", "is not a valid group name")]
    public async Task SignIn_form_shows_invalid_input_again_with_the_error(string name, string roles, string groups, string reason)
    {
        using var ann = site.Visitor();
        var answer = await ann.SignInAsync(name, roles, groups);
        answer.Status.ShouldBe(400);
        answer.Text.ShouldContain(reason);
        answer.Text.ShouldContain($"value=\"{roles}\"");
    }

    [Fact]
    public async Task SignIn_form_encodes_markup_in_a_name()
    {
        using var ann = site.Visitor();
        var answer = await ann.SignInAsync("\"><script>alert(1)</script>  x");
        answer.Status.ShouldBe(400);
        answer.Text.ShouldNotContain("<script>alert");
    }

    [Fact]
    public async Task SignOut_ends_the_session_and_needs_the_antiforgery_token_of_the_visitor()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        (await ann.PostFormAsync("/sign-out", [], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(400);
        (await ann.PostFormAsync("/sign-out", [await ann.FormTokenAsync()], ("Sec-Fetch-Site", "cross-site"))).Status.ShouldBe(403);
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        var left = await ann.PostFormAsync("/sign-out", [await ann.FormTokenAsync()], ("Sec-Fetch-Site", "same-origin"));
        left.Status.ShouldBe(303);
        left.Header("Location").ShouldBe("/sign-in");
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }
}
