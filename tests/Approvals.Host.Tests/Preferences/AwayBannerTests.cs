using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Preferences;

[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class AwayBannerTests(SharedLocalSite shared)
{
    private const string End = "/settings/absence/end";

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    [Fact]
    public async Task Every_page_offers_to_end_the_absence_and_the_requests_come_back()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann);
        using var bob = await site.JoinAsync(Bob);
        await LeaveAsync(ann, startsInDays: -1);
        var request = (await site.AskAsync("user:" + Ann))["/api".Length..];
        (await bob.GetAsync("/waiting")).Text.ShouldBe("1");
        foreach (var path in (string[])["/", "/settings", "/history", request, "/people"])
            (await ann.GetAsync(path)).VisibleText().ShouldMatch("You're away until .* Your delegate is " + Bob, path);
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
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann);
        using var bob = await site.JoinAsync(Bob);
        await LeaveAsync(ann, startsInDays: 3);

        (await ann.GetAsync("/")).Text.ShouldNotContain(End);
        (await LocalSite.SubmitAsync(ann, End)).Status.ShouldBe(303);
        (await ann.GetAsync("/api/preferences")).Text.ShouldContain("user:" + Bob);
    }

    private async Task LeaveAsync(BrowserClient user, int startsInDays)
    {
        var start = TimeProvider.System.GetUtcNow().AddDays(startsInDays);
        var outOfOffice = new { from = start, to = start.AddDays(7), @delegate = "user:" + Bob };
        (await user.CallAsync(HttpMethod.Put, "/api/preferences", new { timeZone = "Europe/Berlin", outOfOffice })).Status.ShouldBe(200);
    }
}
