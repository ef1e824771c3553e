using System.Text.RegularExpressions;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Layout;

/// <summary>Checks the layout of every page at several widths, and its accessibility in both themes.</summary>
public sealed partial class EveryPageTests(TeamSite site) : IClassFixture<TeamSite>
{
    private const string AllRoles = "requester,approver,auditor,operator";
    private const string User = "?name=user1%40example.com";

    /// <summary>Links that lead to a download or to the API reference.</summary>
    private static readonly string[] NotPages =
    [
        "/history.csv", "/audit/export", "/approvals/*/context.json",
        "/docs", "/openapi/v1.json", "/.well-known/jwks.json",
    ];

    private string[] Pages =>
    [
        "/", "/?tab=all", "/?q=nowhere", "/?sort=none&q=%20", "/requests", "/approvals/new", "/notifications", "/allowances",
        .. RequestPages.Select(page => $"/approvals/{site.RequestId}{page}"),
        $"/approvals/{site.DecidedId}", $"/approvals/{site.DecidedId}/revoke-approval", $"/approvals/{site.WorkloadRequestId}",
        "/history", "/history?q=%20&from=2027-01-02&to=2027-01-01&status=huge&tag=x", "/statistics",
        "/deployments", "/deployments?show=failed&q=nowhere", "/deployments?service=storefront",
        "/audit", "/audit?subject=policy:none&actor=x", "/audit/evidence",
        "/policies", $"/policies/{TeamSite.Policy}", $"/policies/{TeamSite.Policy}/edit", "/new-policy", "/freezes", "/freezes/new",
        $"/policies/{TeamSite.Policy}/delete", site.Schedule, site.Schedule + "/remove", site.OccurrenceLift,
        "/people", "/people" + User, "/people/invite", "/people/account" + User, "/people/data" + User,
        "/people/reset" + User, "/people/deactivate" + User, "/people/edit?login=octocat",
        "/groups", "/groups/members?group=security", "/keys", "/keys/new", "/agents", "/deliveries", "/deliveries?status=sent",
        "/cluster", "/settings",
        "/nowhere", "/docs/guide", "/docs/guide/admin-guide", "/docs/guide?q=vote%20stage", "/docs/errors",
        "/docs/guide/samples-policies-refunds.json",
        "/sign-in", "/forgot-password", site.Invitation,
    ];

    private static string[] RequestPages =>
        ["", "/approve", "/reject", "/request-changes", "/override", "/delegate", "/replace",
            "/cancel", "/review", "/context", "/timeline"];

    [Fact]
    public Task Every_page_opens_and_the_main_pages_have_a_sound_layout_and_no_accessibility_errors() => OpenEveryPageAsync(
    [
        "/", $"/approvals/{site.RequestId}", $"/approvals/{site.RequestId}/approve", $"/approvals/{site.DecidedId}", "/approvals/new",
        "/deployments", "/history", $"/policies/{TeamSite.Policy}/edit", "/people", "/settings", "/sign-in",
    ]);

    [Fact]
    [Trait("Tier", "Release")]
    public Task Every_page_has_a_sound_layout_and_no_accessibility_errors() => OpenEveryPageAsync(Pages);

    [Fact]
    public async Task Dialogs_and_menus_have_a_sound_layout_and_no_accessibility_errors()
    {
        await using var ada = await Person.SignInAsync(site, TeamSite.Approver, roles: AllRoles, groups: "security", path: "/keys");
        var faults = new List<string>();
        await ada.Page.Locator(".row-menu > summary").First.ClickAsync();
        await CheckAsync(ada, "a row menu", faults);
        await ada.Page.Locator(".row-menu[open] .destructive").ClickAsync();
        await Expect(ada.Page.Locator("dialog:modal")).ToBeVisibleAsync();
        await CheckAsync(ada, "a confirmation dialog", faults);
        await ada.OpenAsync($"/approvals/{site.WorkloadRequestId}");
        await ada.Page.Locator(".verified summary").ClickAsync();
        await CheckAsync(ada, "all claims of a workload", faults);
        await ada.OpenAsync("/history");
        await ada.Page.Locator(".date-range > summary").ClickAsync();
        await CheckAsync(ada, "the date range menu", faults);
        await ada.OpenAsync("/");
        await ada.Page.Keyboard.PressAsync("?");
        await CheckAsync(ada, "the help", faults);
        await ada.Button("Close").ClickAsync();
        await ada.Card("Rechnungslauf").First.GetByRole(AriaRole.Link).ClickAsync();
        await Expect(ada.Title).ToContainTextAsync("Rechnungslauf");
        await ada.Button("Reject").ClickAsync();
        await Expect(ada.Question).ToBeVisibleAsync();
        await CheckAsync(ada, "the question", faults);
        await ada.Page.SetViewportSizeAsync(390, 780);
        faults.AddRange(await ada.ViolationsAsync("the request on a phone"));
        await ada.OpenAsync("/");
        faults.AddRange(await ada.ViolationsAsync("the inbox on a phone"));
        faults.ShouldBeEmpty();
        ada.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Every_table_has_14_rows_in_view_on_a_laptop()
    {
        await using var ada = await Person.SignInAsync(site, TeamSite.Approver, roles: AllRoles, path: null);
        await ada.Page.SetViewportSizeAsync(1280, 800);
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var path in (string[])["/policies", "/keys", "/people", "/groups", "/agents", "/history", "/deliveries?status=sent"])
        {
            await ada.OpenAsync(path);
            counts[path] = await CountAsync(ada, ".data-table tbody tr", "node.getBoundingClientRect().bottom <= innerHeight");
        }

        counts.Where(count => count.Value < 14).ShouldBeEmpty();
    }

    [Fact]
    public async Task At_most_5_titles_of_the_demo_are_cut_in_the_inbox()
    {
        await using var ann = await Person.SignInAsync(site, "ann@example.com", groups: "security");
        await ann.Page.SetViewportSizeAsync(1280, 800);
        (await CountAsync(ann, ".card [data-title]", "node.clientHeight > 0")).ShouldBeGreaterThan(10);
        const string IsCut = "node.scrollHeight > node.clientHeight + 1 || node.scrollWidth > node.clientWidth + 1";
        (await CountAsync(ann, ".card [data-title]", IsCut)).ShouldBeLessThanOrEqualTo(5);
    }

    [Fact]
    public async Task Exact_time_appears_when_a_relative_time_has_the_focus()
    {
        await using var ada = await Person.SignInAsync(site, TeamSite.Approver, roles: AllRoles, path: "/keys");
        var time = ada.Page.Locator("time[data-ago]").First;
        await time.FocusAsync();
        var shown = await time.EvaluateAsync<string[]>("time => [getComputedStyle(time, '::after').content, time.title]");
        shown[1].ShouldMatch(@"\d{4}.*\d:\d\d");
        shown[0].ShouldBe($"\"{shown[1]}\"");
    }

    private async Task OpenEveryPageAsync(string[] checkedPages)
    {
        checkedPages.ShouldBeSubsetOf(Pages);
        await using var ada = await Person.SignInAsync(site, TeamSite.Approver, roles: AllRoles, groups: "security", path: null);
        var faults = new List<string>();
        var linked = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var path in Pages)
        {
            await ada.OpenAsync(path);
            if (checkedPages.Contains(path, StringComparer.Ordinal))
                await CheckAsync(ada, path, faults);
            var links = await ada.Page.EvaluateAsync<string[]>(
                "[...document.links].filter(link => link.origin === location.origin).map(link => link.pathname)");
            linked.UnionWith(links.Select(RouteOf).Where(route => !route.StartsWith("/api/", StringComparison.Ordinal)));
        }

        linked.ExceptWith([.. Pages.Select(RouteOf), .. NotPages]);
        faults.AddRange(linked.Select(route => $"{route} is linked, but this test does not open it"));
        faults.ShouldBeEmpty();
        ada.Complaints.ShouldBeEmpty();
    }

    private static async Task CheckAsync(Person person, string where, List<string> faults)
    {
        faults.AddRange(await person.LayoutFaultsAsync(where));
        faults.AddRange(await person.ViolationsAsync(where));
    }

    private static Task<int> CountAsync(Person person, string selector, string condition) => person.Page.EvaluateAsync<int>(
        $"async () => (await document.fonts.ready, [...document.querySelectorAll('{selector}')].filter(node => {condition}).length)");

    /// <summary>The path without its query, and with an asterisk in place of an ID or name.</summary>
    private static string RouteOf(string path) => Identifier().Replace(path.Split('?')[0], "*");

    [GeneratedRegex("(?<=^/(approvals|policies|freezes|docs/guide)/)(?!new$)[^/]+", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Identifier();
}
