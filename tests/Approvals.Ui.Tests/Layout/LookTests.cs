using Approvals.Ui.Tests.Support;

namespace Approvals.Ui.Tests.Layout;

/// <summary>Checks details of the layout, and that the checks of every page can fail.</summary>
[Collection(OnAnotherSite.Name)]
public sealed class LookTests(SqliteTestSite site)
{
    private static readonly int[] Widths = [320, 390, 768, 1024, 1280, 1680];

    /// <summary>Proves that <see cref="EveryPageTests"/> also checks the dark theme.</summary>
    [Fact]
    public async Task Accessibility_check_finds_a_low_contrast_in_the_dark_theme()
    {
        await using var ann = await Person.SignInAsync(site, "ada@example.com");
        await ann.Page.EvaluateAsync(
            """
            const sheet = new CSSStyleSheet();
            sheet.replaceSync('@media (prefers-color-scheme: dark) { h1 { color: #333 !important } }');
            document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
            """);
        (await ann.ViolationsAsync("the list")).ShouldHaveSingleItem().ShouldStartWith("the list, dark: color-contrast at <h1");
    }

    [Theory]
    [InlineData("h1 { min-width: 3000px }", "too wide")]
    [InlineData(".nav a { margin-bottom: -1rem }", "overlaps")]
    [InlineData(".notice { width: 3rem; overflow: hidden; white-space: nowrap }", "is cut")]
    public async Task Layout_check_finds_a_broken_layout(string style, string fault)
    {
        await using var ada = await Person.SignInAsync(site, "ada@example.com", path: "/?sort=none");
        await ada.Page.EvaluateAsync(
            "style => { const sheet = new CSSStyleSheet(); sheet.replaceSync(style); document.adoptedStyleSheets = [sheet]; }", style);
        (await ada.LayoutFaultsAsync("the inbox")).ShouldContain(found => found.Contains(fault, StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Tiles_of_the_statistics_fill_every_row()
    {
        await using var ann = await Person.SignInAsync(site, "ada@example.com", roles: "requester,approver,auditor,operator", path: "/statistics");
        foreach (var width in (int[])[.. Widths, 1200])
        {
            await ann.Page.SetViewportSizeAsync(width, 800);
            // For each row, where its last tile ends.
            var ends = await ann.Page.EvaluateAsync<double[]>(
                "Object.values(Object.fromEntries([...document.querySelectorAll('.tiles > div')].map((tile) => tile.getBoundingClientRect()).map(({ top, right }) => [top, right])))");
            (ends.Max() - ends.Min()).ShouldBeLessThan(1, $"at {width} pixels");
        }
    }
}
