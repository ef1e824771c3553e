using Approvals.Host.Demo;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Host.Tests.Demo;

public sealed class DemoTests
{
    private static readonly JwtOptions Jwt = new() { SigningKey = System.Text.Encoding.UTF8.GetBytes(Testing.Tokens.SigningKey) };

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Demo_command_fills_an_empty_service_once_through_its_API()
    {
        await using var site = BrowserTestHost.Start();
        using var visitor = site.Visitor();
        (await visitor.GetAsync("/sign-in")).Text.ShouldNotContain("Sample users");
        var (code, said, _) = await RunAsync("--url", site.Url.AbsoluteUri);
        code.ShouldBe(0);
        said.ShouldContain("The demo is ready");
        using var olivia = await site.SignedInAsync("olivia@example.com", "auditor");
        var statistics = (await olivia.GetAsync("/api/approvals/statistics")).Json;
        var outcomes = statistics.GetProperty("byOutcome");
        outcomes.GetProperty("approved").GetInt32().ShouldBeGreaterThan(0);
        outcomes.GetProperty("rejected").GetInt32().ShouldBeGreaterThan(0);
        outcomes.GetProperty("cancelled").GetInt32().ShouldBeGreaterThan(0);
        foreach (var cause in new[] { "votes", "timeout", "auto", "cancel", "override" })
            statistics.GetProperty("byCause").GetProperty(cause).GetInt32().ShouldBeGreaterThan(0, cause);
        var pending = (await olivia.GetAsync("/api/approvals/pending?limit=200")).Json.GetProperty("items").EnumerateArray().ToList();
        pending.Select(item => item.GetProperty("priority").GetString()).Distinct().Order().ShouldBe(["critical", "high", "low", "normal"]);
        pending.ShouldContain(item => item.GetProperty("escalationLevel").GetInt32() > 0);
        pending.ShouldContain(item => item.GetProperty("delegations").GetArrayLength() > 0);
        pending.ShouldContain(item => item.GetProperty("stages").GetArrayLength() > 1);
        (await olivia.GetAsync("/api/policies")).Json.GetProperty("items").EnumerateArray().ShouldContain(policy => policy.GetProperty("version").GetInt32() > 1);
        var (again, answer, _) = await RunAsync("--url", site.Url.AbsoluteUri);
        again.ShouldBe(0);
        answer.ShouldContain("already contains requests");
        (await olivia.GetAsync("/api/approvals/pending?limit=200")).Json.GetProperty("items").GetArrayLength().ShouldBe(pending.Count);
        await EveryListedUserSignsInAndCreatesARequestAsync(site);
    }

    [Fact]
    public async Task Demo_command_without_a_url_prints_an_error()
    {
        var (code, _, errors) = await RunAsync();
        code.ShouldBe(1);
        errors.ShouldContain("--url");
    }

    private static async Task EveryListedUserSignsInAndCreatesARequestAsync(BrowserTestHost site)
    {
        const string Address = "/approvals/new";
        foreach (var user in DemoScript.Load().People.Where(person => person.Roles.Contains("approver", StringComparer.Ordinal)))
        {
            using var browser = site.Visitor();
            var forms = (await browser.GetAsync("/sign-in")).Text.Split("<form");
            var form = forms.Single(html => html.Contains($"value=\"{user.Name}\"", StringComparison.Ordinal));
            (await browser.PostFormAsync("/sign-in", [.. FormFields.Of(form, "/sign-in")])).Status.ShouldBe(303);
            (await browser.GetAsync("/api/me")).Text.ShouldContain("group:" + user.Groups[0]);
            var empty = await browser.GetAsync(Address);
            var preview = await browser.SubmitAsync(empty, Address, ("title", "Debug"), ("input.database", "orders"));
            (await browser.SubmitAsync(preview, Address)).Status.ShouldBe(303, user.Name);
        }
    }

    private static async Task<(int Code, string Said, string Errors)> RunAsync(params string[] args)
    {
        var (output, errors) = (new StringWriter(), new StringWriter());
        var code = await DemoCommand.RunAsync([DemoCommand.Verb, .. args], Jwt, TimeProvider.System, output, errors);
        return (code, output.ToString(), errors.ToString());
    }
}
