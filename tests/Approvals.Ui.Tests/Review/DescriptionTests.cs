using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class DescriptionTests(BrowserTestSite site)
{
    private const string Hostile = """
        <script>document.title = "owned"</script> <img src=x onerror="document.title='owned'"> <b>bold</b>

        ![pixel](https://example.com/pixel.png) [js](javascript:document.title='owned') [data](data:text/html,owned) <javascript:owned()>
        [upper](JaVaScRiPt:owned()) [relative](/sign-out) [ref] https://example.com/plain

        [ref]: javascript:owned()
        """;

    [Fact]
    public async Task Long_description_shows_its_first_lines_and_opens_in_their_place()
    {
        var description = "```\n" + string.Concat(Enumerable.Range(1, 40).Select(line => $"DROP TABLE part_{line};\n")) + "```";
        var id = await site.AskAsync(new { title = "Run a migration", description, approvers = new[] { "user:sam@example.com" } });
        await using var sam = await Person.SignInAsync(site, "sam@example.com", path: null);
        foreach (var path in new[] { $"/approvals/{id}", $"/approvals/{id}/approve" })
        {
            await sam.OpenAsync(path);
            await Expect(sam.Page.GetByText("DROP TABLE part_1;").And(sam.Page.Locator(":visible"))).ToHaveCountAsync(1);
            await Expect(sam.Page.GetByText("part_40;")).ToBeHiddenAsync();
            await sam.Page.GetByText("Show full description").ClickAsync();
            await Expect(sam.Page.GetByText("part_40;")).ToBeVisibleAsync();
            await Expect(sam.Page.GetByText("DROP TABLE part_1;").And(sam.Page.Locator(":visible"))).ToHaveCountAsync(1);
        }
    }

    [Fact]
    public async Task Description_cannot_contain_scripts_images_or_unsafe_links()
    {
        var id = await site.AskAsync(new { title = "<script>1</script>", description = Hostile, approvers = new[] { "user:sam@example.com" }, context = new { html = "<img src=x>" } });
        await using var sam = await Person.SignInAsync(site, "sam@example.com", path: $"/approvals/{id}");
        await Expect(sam.Title).ToHaveTextAsync("<script>1</script>");
        var prose = sam.Page.Locator(".prose");
        await Expect(prose.Locator("script, img, iframe, b, [onerror]")).ToHaveCountAsync(0);
        var links = await prose.Locator("a").EvaluateAllAsync<string[][]>("links => links.map(link => [link.getAttribute('href'), link.rel])");
        links.Select(link => link[0]).ShouldBe(["https://example.com/pixel.png", "https://example.com/plain"]);
        links.ShouldAllBe(link => link[1] == "nofollow noopener noreferrer");
        (await sam.Page.TitleAsync()).ShouldNotContain("owned");
    }
}
