using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests;

/// <summary>Checks the layout of every page at several widths and in both themes, and its accessibility with axe.</summary>
[Collection(OnAnotherSite.Name)]
public sealed class LookTests(SqliteTestSite site)
{
    private static readonly int[] Widths = [320, 390, 768, 1024, 1280, 1680];

    [Fact]
    [Trait("Gate", "CI")]
    public async Task Pages_do_not_scroll_sideways_and_have_no_accessibility_errors()
    {
        var id = await SeedAsync();
        await using var ann = await Person.SignInAsync(site, "ada@example.com", roles: "requester,approver,auditor,operator", path: null);
        var faults = new List<string>();
        foreach (var path in (string[])["/", "/?tab=all", "/?q=nowhere", $"/approvals/{id}", $"/approvals/{id}/approve", $"/approvals/{id}/reject", $"/approvals/{id}/override", $"/approvals/{id}/delegate", "/history", "/history?q=%20&from=2027-01-02&to=2027-01-01&status=huge&tag=x", "/?sort=none&q=%20", "/statistics", "/policies", "/policies/look", "/policies/look/edit", "/new-policy", "/requests", "/approvals/new", "/agents", "/deliveries", "/audit", "/groups", "/groups/members?group=security", "/nowhere", "/docs/guide", "/docs/guide/admin-guide", "/docs/guide?q=vote%20stage"])
        {
            await ann.OpenAsync(path);
            foreach (var width in Widths)
                await CheckWidthAsync(ann, $"{path} at {width}", width, faults);
            faults.AddRange(await ann.ViolationsAsync(path));
        }

        await CheckDialogsAsync(ann, faults);
        faults.ShouldBeEmpty();
        ann.Complaints.ShouldBeEmpty();
    }

    /// <summary>Proves that the test above also checks the dark theme.</summary>
    [Fact]
    [Trait("Gate", "CI")]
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

    [Fact]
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

    private static async Task CheckDialogsAsync(Person ann, List<string> faults)
    {
        await ann.OpenAsync("/");
        await ann.Page.Keyboard.PressAsync("?");
        faults.AddRange(await ann.ViolationsAsync("the help"));
        await ann.Button("Close").ClickAsync();
        await ann.Card("Rechnungslauf").First.GetByRole(AriaRole.Link).ClickAsync();
        await Expect(ann.Title).ToContainTextAsync("Rechnungslauf");
        await ann.Button("Reject").ClickAsync();
        await Expect(ann.Question).ToBeVisibleAsync();
        foreach (var width in Widths)
            await CheckWidthAsync(ann, $"the question at {width}", width, faults);
        faults.AddRange(await ann.ViolationsAsync("the question"));
        await ann.Page.SetViewportSizeAsync(390, 780);
        faults.AddRange(await ann.ViolationsAsync("the request on a phone"));
        await ann.OpenAsync("/");
        faults.AddRange(await ann.ViolationsAsync("the queue on a phone"));
    }

    private static async Task CheckWidthAsync(Person person, string where, int width, List<string> faults)
    {
        await person.Page.SetViewportSizeAsync(width, 800);
        var wide = await person.Page.EvaluateAsync<int>("Math.max(document.documentElement.scrollWidth - innerWidth, ...[...document.querySelectorAll('dialog[open]')].map(d => d.scrollWidth - d.clientWidth))");
        if (wide > 0)
            faults.Add($"{where} is {wide} pixels too wide");
    }

    private async Task<string> SeedAsync()
    {
        string[] approvers = ["user:ada@example.com", "group:security"];
        await site.PutPolicyAsync("look", new { requesters = new[] { "service:look-*", "group:" + new string('w', 150) }, approvers, requireMinApprovers = 2, description = new string('W', 200) });
        await site.PutPolicyAsync("look", new
        {
            requesters = new[] { "service:look" },
            stages = new[] { new { name = "security", rules = new[] { new { from = approvers, min = 2 }, new { from = new[] { "group:legal" }, min = 1 } } } },
            autoApprove = new { path = "/environment", op = "eq", value = new string('x', 300) },
        });
        await site.AskAsync(new { title = "Rechnungslauf für Donaudampfschifffahrtsgesellschaftskapitäneinundzwanzigsterseptember freigeben", approvers, workflowId = "rechnungslauf", timeoutMs = 240_000 });
        await site.AskAsync(new { title = "الموافقة على نشر الإصدار الجديد من خدمة المدفوعات", description = "سيتم تحديث **جميع الخوادم** الليلة.", approvers, priority = "low" });
        await site.AskAsync(new { title = new string('W', 200), approvers, workflowId = new string('w', 200), priority = "critical" });
        var done = await site.AskAsync(new { title = "Deploy 1", approvers, workflowId = "deploy", context = new { build = 1 } });
        await site.ApproveAsync(done, "ada@example.com");
        var id = await site.AskAsync(new
        {
            title = "Deploy 2",
            description = "# All\n\n- of [it](https://example.com)\n\n| a | b |\n|---|---|\n| 1 | `" + new string('x', 300) + "` |\n\n![picture](https://example.com/p.png)",
            approvers,
            requireMinApprovers = 2,
            workflowId = "deploy",
            context = new { build = 2, path = new string('p', 300), nested = new { deep = true } },
            inputs = new object[] { new { name = "ticket", type = "string", required = true }, new { name = "scope", type = "choice", choices = new[] { "EU", "US" } }, new { name = "sure", type = "boolean" } },
            tags = new { team = "payments" },
        });
        await site.CommentAsync(id, new string('w', 100) + "@example.com");
        return id;
    }
}
