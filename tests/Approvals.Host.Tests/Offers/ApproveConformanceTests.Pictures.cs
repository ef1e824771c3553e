using System.Net;
using System.Text.Json.Nodes;
using Approvals.Common.Pictures;
using Approvals.Testing;

namespace Approvals.Host.Tests.Offers;

// Only the request's own page shows pictures.
public sealed partial class ApproveConformanceTests
{
    [Theory]
    [InlineData("[]")]
    [InlineData("""[{"path":"/candidate/plot"},{"path":"/live"}]""")]
    [InlineData("""[{"before":"/live","after":"/candidate"},{"before":"/live/plot","after":"/candidate/plot"}]""")]
    public async Task Pictures_are_on_the_page_and_every_other_place_offers_Review(string highlights)
    {
        var context = new { live = new { auc = 0.91, plot = Plots.PngUrl }, candidate = new { auc = 0.94, plot = Plots.JpegUrl } };
        var id = await places.CreateAsync(context, highlights: JsonNode.Parse(highlights));

        foreach (var path in new[] { $"/approvals/{id}", $"/approvals/{id}/review" })
        {
            var html = WebUtility.HtmlDecode(await places.ReadHtmlAsync(path));
            html.ShouldContain($"src=\"{Plots.PngUrl}\" width=\"3\" height=\"2\"");
            html.ShouldContain($"src=\"{Plots.JpegUrl}\"");
        }

        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            output.OffersApprove.ShouldBeFalse(place);
            output.Text.ShouldContain("2 pictures", customMessage: $"{place}: {output.Text}");
            output.Text.ShouldNotContain("base64", customMessage: place);
        }
    }

    [Fact]
    public async Task Pictures_beyond_the_pixel_budget_are_listed_and_open_on_their_own_pages()
    {
        var urls = Enumerable.Range(0, 50).Select(index => Plots.UrlOf(Plots.Png(90 + index, width: 5_000, height: 5_000))).ToList();
        var id = await places.CreateAsync(new { plots = urls });

        var page = await places.ReadHtmlAsync($"/approvals/{id}");
        DisplayedIn(page, urls).ShouldBe([urls[0]]);
        var html = WebUtility.HtmlDecode(page);
        html.ShouldContain("49 pictures not shown");
        foreach (var (index, url) in urls.Index())
        {
            html.ShouldContain(Picture.Parse(url)!.Caption);
            var link = $"/approvals/{id}/review?at=L{index + 1}";
            html.Contains($"{link}#L{index + 1}\">Open this picture", StringComparison.Ordinal).ShouldBe(index > 0);
            DisplayedIn(await places.ReadHtmlAsync(link), urls).ShouldBe([url]);
        }

        foreach (var place in ApprovePlaces.All)
            (await places.ReadAsync(place, id)).OffersApprove.ShouldBeFalse(place);
    }

    [Fact]
    public async Task Highlights_and_attached_files_share_the_pixel_budget()
    {
        int[] heights = [3_000, 2_001, 2_000];
        var urls = heights.Select(height => Plots.UrlOf(Plots.Png(90, width: 5_000, height))).ToList();
        var files = new[] { new { name = "large.png", content = urls[1] }, new { name = "fitting.png", content = urls[2] } };
        var id = await places.CreateAsync(new { commandFiles = files, plot = urls[0] }, highlights: new[] { new { path = "/plot" } });

        var page = await places.ReadHtmlAsync($"/approvals/{id}");

        DisplayedIn(page, urls).ShouldBe([urls[0], urls[2]]);
        page.ShouldContain("1 picture not shown");
        DisplayedIn(await places.ReadHtmlAsync($"/approvals/{id}/review"), urls).ShouldBe([urls[0]]);
        DisplayedIn(await places.ReadHtmlAsync($"/approvals/{id}/review?page=2"), urls).ShouldBe([urls[1], urls[2]]);
    }

    private static List<string> DisplayedIn(string page, List<string> urls)
    {
        var html = WebUtility.HtmlDecode(page);
        return urls.FindAll(url => html.Contains($"src=\"{url}\"", StringComparison.Ordinal));
    }
}
