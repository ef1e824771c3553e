using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Preferences;

[Trait("Tier", "CI")]
public sealed class AwayBannerTests
{
    private const string End = "/settings/absence/end";

    [Fact]
    public async Task Every_page_offers_to_end_the_absence_and_the_requests_come_back()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var ann = await site.JoinAsync("ann@example.com");
        using var bob = await site.JoinAsync("bob@example.com");
        await LeaveAsync(ann, startsInDays: -1);
        var request = (await site.AskAsync("user:ann@example.com"))["/api".Length..];
        (await bob.GetAsync("/waiting")).Text.ShouldBe("1");
        foreach (var path in (string[])["/", "/settings", "/history", request, "/people"])
            (await ann.GetAsync(path)).VisibleText().ShouldMatch("You're away until .* Your delegate is bob@example.com", path);
        (await bob.GetAsync("/")).Text.ShouldNotContain(End);

        var page = await LocalSite.FollowAsync(ann, await ann.SubmitAsync(await ann.GetAsync("/history?q=refund"), End));

        page.Text.ShouldContain("value=\"refund\"");
        page.Text.ShouldNotContain(End);
        (await ann.GetAsync("/api/preferences")).Text.ShouldContain("Europe/Berlin");
        await Eventually.Async(async () => (await bob.GetAsync("/waiting")).Text == "0");
        (await ann.GetAsync("/waiting")).Text.ShouldBe("1");
    }

    [Fact]
    public async Task Planned_absence_has_no_banner_and_survives_an_outdated_one()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var ann = await site.JoinAsync("ann@example.com");
        using var bob = await site.JoinAsync("bob@example.com");
        await LeaveAsync(ann, startsInDays: 3);

        (await ann.GetAsync("/")).Text.ShouldNotContain(End);
        (await LocalSite.SubmitAsync(ann, End)).Status.ShouldBe(303);
        (await ann.GetAsync("/api/preferences")).Text.ShouldContain("user:bob@example.com");
    }

    private static async Task LeaveAsync(BrowserClient user, int startsInDays)
    {
        var start = TimeProvider.System.GetUtcNow().AddDays(startsInDays);
        var outOfOffice = new { from = start, to = start.AddDays(7), @delegate = "user:bob@example.com" };
        (await user.CallAsync(HttpMethod.Put, "/api/preferences", new { timeZone = "Europe/Berlin", outOfOffice })).Status.ShouldBe(200);
    }
}
