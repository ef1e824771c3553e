using System.Collections.Concurrent;
using System.Globalization;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;

namespace Approvals.Ui.Tests.Layout;

/// <summary>The size of the first load of the inbox.</summary>
[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class WeightTests(BrowserTestSite site)
{
    [Fact]
    public async Task Inbox_with_50_approvals_loads_less_than_60_kilobytes_and_its_fonts()
    {
        await Task.WhenAll(Enumerable.Range(0, 50).Select(i => site.AskAsync(
            new { title = $"Release {i} of the payments service to production", approvers = new[] { "user:wes@example.com" }, workflowId = "release", tags = new { team = "payments" } })));
        // A new window has an empty cache.
        await using var wes = await Person.SignInAsync(site, "wes@example.com", browser: site.Browser, path: null);
        var page = wes.Page;
        var loads = new ConcurrentQueue<IRequest>();
        page.RequestFinished += (_, request) => loads.Enqueue(request);
        var answer = (await page.GotoAsync(site.First.Url + "/", new() { WaitUntil = WaitUntilState.NetworkIdle }))!;

        (await page.Locator("[data-list] .card").CountAsync()).ShouldBe(50);
        var weights = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var load in loads)
        {
            var sizes = await load.SizesAsync();
            weights[load.Url] = sizes.ResponseBodySize + sizes.ResponseHeadersSize;
        }

        var fonts = weights.Where(weight => weight.Key.EndsWith(".woff2", StringComparison.Ordinal)).ToList();
        fonts.ShouldContain(font => font.Key.Contains("/inter-latin-wght", StringComparison.Ordinal));
        fonts.Sum(font => font.Value).ShouldBeLessThan(150_000);
        fonts.ForEach(font => weights.Remove(font.Key));
        weights.Count.ShouldBeGreaterThan(3, "the page, its style and its scripts");
        weights.Values.Sum().ShouldBeLessThan(60_000, string.Join('\n', weights.OrderByDescending(weight => weight.Value).Select(weight => $"{weight.Value} {weight.Key}")));
        var timing = answer.Headers["server-timing"].ShouldNotBeNull();
        double.Parse(timing["page;dur=".Length..], CultureInfo.InvariantCulture).ShouldBeGreaterThan(0);
    }
}
