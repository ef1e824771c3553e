using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.ArtifactReview;

/// <summary>The full-width view of a request's artifacts.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class ReviewViewTests(SqliteTestSite site)
{
    private const string Rita = "rita@example.com";

    [Fact]
    public async Task Keys_and_the_filter_lead_to_entries_without_hiding_content()
    {
        await using var rita = await OpenAsync(await AskAsync());
        var page = rita.Page;
        await page.Keyboard.PressAsync("n");
        await Expect(page.Locator(":target > summary")).ToContainTextAsync("audit.py");
        await Expect(page.Locator(":target > summary")).ToBeInViewportAsync();
        await page.Keyboard.PressAsync("n");
        await page.Keyboard.PressAsync("n");
        await page.Keyboard.PressAsync("p");
        await Expect(page.Locator(":target > summary")).ToContainTextAsync("src/file1.py");
        await page.Keyboard.PressAsync("w");
        await Expect(page.GetByLabel("Wrap lines")).Not.ToBeCheckedAsync();

        await rita.Button("Fold all").ClickAsync();
        await Expect(rita.Button("Unfold 7")).ToBeVisibleAsync();
        await Expect(page.Locator("#L1-1 > summary small")).ToBeVisibleAsync();
        await page.Keyboard.PressAsync("/");
        await page.Keyboard.TypeAsync("file5");
        await Expect(page.Locator("[data-filtered]")).ToContainTextAsync("1 of 8 entries match");
        await Expect(page.Locator(".review-block:visible")).ToHaveCountAsync(7);
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("#L1-5-5")).ToBeInViewportAsync();
        await Expect(rita.Button("Unfold 6")).ToBeVisibleAsync();
        rita.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Comment_links_to_a_line_and_the_user_votes_from_the_view()
    {
        var id = await AskAsync();
        await using var rita = await OpenAsync(id);
        var page = rita.Page;
        await page.Locator("#L1-2-9 > a").ClickAsync();
        await rita.Button("Comment on line").ClickAsync();
        await page.Keyboard.TypeAsync("Why?");
        await rita.Button("Comment").ClickAsync();
        await page.Locator(".timeline").GetByRole(AriaRole.Link, new() { Name = "src/file2.py line 5" }).ClickAsync();
        await Expect(page.Locator("#L1-2-9:target")).ToBeInViewportAsync();

        await Expect(rita.Button("Approve")).ToBeInViewportAsync();
        await rita.ApproveAsync();
        await Expect(page.Locator("[data-result]")).ToContainTextAsync("Approved");
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("approved");
        rita.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Live_updates_keep_folds_the_filter_and_the_scroll_position()
    {
        var id = await AskAsync();
        await using var rita = await OpenAsync(id);
        var page = rita.Page;
        await page.Locator("#L1-1 > summary").ClickAsync();
        await page.GetByLabel("Filter the index").FillAsync("file4");
        await page.Locator(".review-entries a:visible").ClickAsync();
        var top = (await page.Locator("#L1-4").BoundingBoxAsync())!.Y;

        await site.CommentAsync(id, "sam@example.com");
        await Expect(page.Locator(".timeline")).ToContainTextAsync("A word.");
        await site.CancelAsync(id);
        await Expect(page.Locator("#request .pill")).ToHaveTextAsync("Cancelled");
        await Expect(page.Locator(".review-block:not([open])")).ToHaveIdAsync("L1-1");
        await Expect(page.Locator(".review-entries a:visible")).ToHaveCountAsync(1);
        (await page.Locator("#L1-4").BoundingBoxAsync())!.Y.ShouldBe(top, tolerance: 1);
    }

    [Fact]
    public async Task View_works_without_JavaScript()
    {
        var id = await AskAsync();
        await using var rita = await Person.SignInAsync(site, Rita, new() { JavaScriptEnabled = false }, path: $"/approvals/{id}");
        var page = rita.Page;
        await page.GetByRole(AriaRole.Link, new() { Name = "Open review view" }).ClickAsync();
        await page.GetByLabel("Filter the index").FillAsync("file6");
        await rita.Button("Filter").ClickAsync();
        await Expect(page.Locator(".review-entries a")).ToHaveCountAsync(1);
        await page.Locator(".review-entries a").ClickAsync();
        await Expect(page.Locator("#L1-6-5")).ToBeInViewportAsync();
        await page.Locator("#L1-6 > summary").ClickAsync();
        await Expect(page.Locator("#L1-6-5")).ToBeHiddenAsync();
        await rita.ApproveAsync();
        await Expect(page.Locator("[data-result]")).ToContainTextAsync("Approved");
    }

    [Fact]
    public async Task View_is_accessible_and_fits_a_phone()
    {
        await using var rita = await OpenAsync(await AskAsync(lines: 2));
        var page = rita.Page;
        await page.Locator("#L1-1-5 > a").ClickAsync();
        (await rita.ViolationsAsync("review view")).ShouldBeEmpty();
        await page.SetViewportSizeAsync(390, 800);
        foreach (var wraps in new[] { true, false })
        {
            await page.GetByLabel("Wrap lines").SetCheckedAsync(wraps);
            (await page.EvaluateAsync<int>("document.documentElement.scrollWidth - innerWidth")).ShouldBeLessThanOrEqualTo(0);
            var scrolls = await page.Locator("#L1-1 .review-lines").EvaluateAsync<bool>("lines => lines.scrollWidth > lines.clientWidth");
            scrolls.ShouldBe(!wraps);
        }

        (await page.ViolationsAsync()).ShouldBeEmpty();
    }

    private async Task<Person> OpenAsync(string id)
    {
        var rita = await Person.SignInAsync(site, Rita, path: $"/approvals/{id}/review");
        await Expect(rita.Page.Locator("[data-live] #review-view[data-ready]")).ToHaveCountAsync(1);
        return rita;
    }

    private Task<string> AskAsync(int lines = 30)
    {
        var unchanged = string.Concat(Enumerable.Repeat($" call({new string('x', 80)})\n", lines));
        var files = Enumerable.Range(1, 6).Select(number => $"src/file{number}.py").Select(name =>
            $"diff --git a/{name} b/{name}\n--- a/{name}\n+++ b/{name}\n@@ -1,{lines + 1} +1,{lines + 1} @@\n"
            + $"{unchanged}-limit = 10\n+limit = 99\n");
        const string Deletion =
            "diff --git a/audit.py b/audit.py\ndeleted file mode 100644\n--- a/audit.py\n+++ /dev/null\n@@ -1 +0,0 @@\n-a\n";
        var context = new { diff = string.Concat(files) + Deletion };
        return site.AskAsync(new { title = "Merge the change", approvers = new[] { "user:" + Rita }, context });
    }
}
