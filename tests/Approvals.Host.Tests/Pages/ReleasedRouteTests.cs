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

    /// <summary>The file lists the sections that the clients, servers, API descriptions and alert rules of releases link to.</summary>
    [Fact]
    public async Task Every_linked_section_of_the_manual_exists_or_leads_to_its_new_place()
    {
        using var client = new HttpClient { BaseAddress = shared.Site.Url };
        foreach (var link in LinesOf("guide-sections.txt"))
        {
            var element = await ElementOfAsync($"/docs/guide/{link}");
            if (element.StartsWith("<a ", StringComparison.Ordinal))
                element = await ElementOfAsync(element.Split("href=\"")[1].Split('"')[0]);
            element.ShouldMatch("^<h[1-4] ", link);
        }

        // The start tag of the element that a URL points to. Without a fragment, that is the page's title.
        async Task<string> ElementOfAsync(string url)
        {
            var parts = url.Split('#');
            var tags = (await client.GetStringAsync(parts[0])).Split('<').Select(tag => $"<{tag}");
            var marker = parts.Length == 1 ? "<h1 " : $" id=\"{parts[1]}\"";
            return tags.Where(tag => tag.Contains(marker, StringComparison.Ordinal)).ShouldHaveSingleItem(url);
        }
    }

    private static string[] LinesOf(string file) =>
        Repository.Read($"tests/Approvals.Host.Tests/Golden/{file}").Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
