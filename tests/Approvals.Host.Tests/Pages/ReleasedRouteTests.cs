using Approvals.Host.Tests.Browser.Support;
using Approvals.Host.Tests.Deploy;

namespace Approvals.Host.Tests.Pages;

/// <summary>Every route and manual page of a release still answers or redirects.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class ReleasedRouteTests(SharedBrowserTestHost shared)
{
    /// <summary>The authorization tests keep their table equal to the server's real responses on all of its routes.</summary>
    [Theory]
    [InlineData("0.3.0")]
    [InlineData("0.4.0")]
    [InlineData("0.5.0")]
    [InlineData("0.6.0")]
    public void Every_route_still_exists(string version)
    {
        var current = LinesOf("authorization.txt").Select(line => string.Join(' ', line.Split(' ').Take(2)));

        LinesOf($"routes-{version}.txt").Except(current, StringComparer.Ordinal).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("0.3.0")]
    [InlineData("0.4.0")]
    [InlineData("0.5.0")]
    [InlineData("0.6.0")]
    public async Task Every_page_of_the_manual_answers_or_redirects(string version)
    {
        using var client = new HttpClient { BaseAddress = shared.Site.Url };
        foreach (var page in LinesOf($"guide-{version}.txt"))
        {
            using var response = await client.GetAsync($"/docs/guide/{page}");
            response.IsSuccessStatusCode.ShouldBeTrue(page);
        }
    }

    private static string[] LinesOf(string file) =>
        Repository.Read($"tests/Approvals.Host.Tests/Golden/{file}").Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
