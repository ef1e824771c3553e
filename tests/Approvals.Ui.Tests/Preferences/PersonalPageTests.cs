using System.Text.RegularExpressions;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Preferences;

/// <summary>The sign-in, settings, notifications, cluster and personal data pages: with and without JavaScript, in both themes and at several widths.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class PersonalPageTests(SqliteTestSite site)
{
    private static readonly string[] Paths =
        ["/sign-in", "/settings", "/notifications", "/cluster", "/keys", "/people", "/people/data"];

    [Fact]
    public async Task Pages_do_not_scroll_sideways_and_have_no_accessibility_errors()
    {
        await site.AskAsync(new { title = new string('W', 200), approvers = new[] { "user:ola@example.com" } });
        await using var ola = await Person.SignInAsync(site, "ola@example.com", roles: "approver,operator", path: null);
        var faults = new List<string>();
        foreach (var path in Paths)
        {
            (await ola.Page.GotoAsync(ola.Url + path))!.Status.ShouldBe(200, path);
            await CheckAsync(ola, path, faults);
        }

        await AskToEraseAsync(ola, new string('w', 100) + "@example.com");
        await Expect(ola.Button("Erase permanently")).ToBeVisibleAsync();
        await CheckAsync(ola, "the confirmation of an erasure", faults);
        faults.ShouldBeEmpty();
        ola.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Person_is_erased_only_after_a_page_has_said_what_goes()
    {
        var (decided, pending) = (await site.AskAsync(new { title = "Ask Zoe", approvers = new[] { "user:zoe@example.com" } }), await site.AskAsync(new { title = "Ask again", approvers = new[] { "user:zoe@example.com" } }));
        await site.CommentAsync(decided, "zoe@example.com");
        await site.ApproveAsync(decided, "zoe@example.com");
        await using var olf = await Person.SignInAsync(site, "olf@example.com", new() { JavaScriptEnabled = false }, roles: "operator", path: "/people");
        await olf.Link("Personal data").ClickAsync();
        await AskToEraseAsync(olf, "zoe@example.com");
        foreach (var row in new[] { "Decided requests All text in these requests is erased, regardless of who wrote it. 1", "Comments 1", "Votes Votes still count, but are anonymized. 1" })
            await Expect(olf.Page.GetByRole(AriaRole.Row, new() { Name = row })).ToBeVisibleAsync();
        await Expect(olf.Page.GetByText("This person is in 1 pending request, which won't be erased.")).ToBeVisibleAsync();
        (await site.ReadAsync(decided)).GetProperty("title").GetString().ShouldBe("Ask Zoe");

        await EraseAsync(olf, "zoe@example.com has left");
        await Expect(olf.Page.GetByText("Must not mention the person")).ToBeVisibleAsync();
        await EraseAsync(olf, "Has left");
        await Expect(olf.Page.GetByText("The person was removed from 1 request.")).ToBeVisibleAsync();
        await Expect(olf.Page.GetByRole(AriaRole.Link, new() { Name = "Ask again" }))
            .ToHaveAttributeAsync("href", $"/approvals/{pending}");
        (await site.ReadAsync(decided)).GetProperty("title").GetString().ShouldBe("(erased)");
    }

    [Fact]
    public async Task Settings_are_saved_without_JavaScript_and_show_errors()
    {
        await using var uma = await Person.SignInAsync(site, "uma@example.com", new() { JavaScriptEnabled = false }, path: "/settings");
        await uma.Page.GetByLabel("From", new() { Exact = true }).FillAsync("22:00");
        await uma.Page.GetByLabel("Until").FillAsync("07:00");
        await uma.Page.GetByLabel("Your time zone").FillAsync("Europe/Nowhere");
        await uma.Page.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await Expect(uma.Page.GetByText("Must be a time zone, such as Europe/Berlin.")).ToBeVisibleAsync();
        await Expect(uma.Page.GetByLabel("Until")).ToHaveValueAsync("07:00");
        await uma.Page.GetByLabel("Your time zone").FillAsync("Europe/Berlin");
        await uma.Page.GetByLabel("Away from").FillAsync("2030-07-01T08:00");
        await uma.Page.GetByLabel("Back on").FillAsync("2030-07-15T08:00");
        await uma.Page.GetByRole(AriaRole.Textbox, new() { Name = "Delegate" }).FillAsync("vic@example.com");
        await Expect(uma.Page.GetByLabel("New comment: Default")).ToBeHiddenAsync();
        await uma.Page.GetByLabel("Custom Choose channels").CheckAsync();
        await uma.Page.GetByLabel("New comment: Default").UncheckAsync();
        await uma.Page.GetByLabel("New comment: Email").CheckAsync();
        await uma.Page.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await Expect(uma.Page.GetByText("Saved.")).ToBeVisibleAsync();
        await uma.Page.GotoAsync(uma.Url + "/settings");
        await Expect(uma.Page.GetByLabel("Away from")).ToHaveValueAsync("2030-07-01T08:00");
        await Expect(uma.Page.Locator("[name=standIn]")).ToHaveValueAsync("vic@example.com");
        await Expect(uma.Page.GetByLabel("Your time zone")).ToHaveValueAsync("Europe/Berlin");
        await Expect(uma.Page.GetByLabel("New comment: Default")).Not.ToBeCheckedAsync();
        await Expect(uma.Page.GetByLabel("New comment: Email")).ToBeCheckedAsync();
        await Expect(uma.Page.GetByLabel("Approval requested: Default")).ToBeCheckedAsync();
        await Expect(uma.Page.GetByLabel("Approval requested: Email")).ToBeHiddenAsync();
        await Expect(uma.Page.GetByText("Custom settings: New comment: Email.")).ToBeVisibleAsync();

        await uma.Page.GotoAsync($"{uma.Url}/approvals/{await site.AskAsync(new { title = "Ask uma", approvers = new[] { "user:uma@example.com" } })}");
        await Expect(uma.Page.Locator("time[title^='Due']").First).ToHaveAttributeAsync("title", new Regex(@" UTC\+[12]$", RegexOptions.None, TimeSpan.FromSeconds(60)));
    }

    [Fact]
    public async Task Notification_stays_unread_until_the_person_marks_it_as_read()
    {
        await site.AskAsync(new { title = "Tell wim", approvers = new[] { "user:wim@example.com" }, notifyChannels = new[] { "in-app" } });
        await using var wim = await Person.SignInAsync(site, "wim@example.com");
        await Expect(wim.Page.Locator("#unread")).ToBeVisibleAsync();
        await wim.Page.GotoAsync(wim.Url + "/notifications?unread=true");
        await Expect(wim.Page.GetByRole(AriaRole.Link, new() { Name = "Tell wim" })).ToBeVisibleAsync();
        await wim.Page.ReloadAsync();
        await wim.Page.GetByRole(AriaRole.Button, new() { Name = "Mark as read: Tell wim" }).ClickAsync();
        await Expect(wim.Page.GetByText("No unread notifications")).ToBeVisibleAsync();
        await Expect(wim.Page.Locator("#unread")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Notification_between_the_first_count_and_the_stream_is_counted()
    {
        await site.AskAsync(new { title = "Tell wanda", approvers = new[] { "user:wanda@example.com" }, notifyChannels = new[] { "in-app" } });
        await using var wanda = await Person.SignInAsync(site, "wanda@example.com", browser: site.Browser);
        await Expect(wanda.Page.Locator("#unread")).ToBeVisibleAsync();
        var tab = await wanda.NewTabAsync();
        var counts = 0;
        await tab.RouteAsync("**/api/notifications/count", route => Interlocked.Increment(ref counts) == 1 ? route.FulfillAsync(new() { Json = new { unread = 0 } }) : route.ContinueAsync());
        await tab.GotoAsync(wanda.Url);
        await Testing.Eventually.Async(() => Volatile.Read(ref counts) > 1, because: "the page does not count again");
        await Expect(tab.Locator("#unread")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Page_of_an_approval_shows_its_deliveries_and_their_errors()
    {
        var id = await site.AskAsync(new { title = "Tell them all", approvers = new[] { "user:xia@example.com", "group:nowhere" }, notifyChannels = new[] { "in-app", "email" } });
        await using var xia = await Person.SignInAsync(site, "xia@example.com", roles: "approver,auditor", path: $"/approvals/{id}");
        var deliveries = xia.Page.Locator("#request-details");
        // The page is reloaded, because messages may be sent after the page was rendered.
        await Eventually.Async(async () =>
        {
            await xia.Page.ReloadAsync();
            return await deliveries.GetByText("xia · In-app").CountAsync() == 1 && await deliveries.Locator(".field-error").CountAsync() > 0;
        }, because: "the deliveries are not shown");
        await Expect(deliveries).Not.ToHaveAttributeAsync("open", "");
        await Expect(deliveries.Locator("summary")).ToContainTextAsync("failed");
    }

    [Fact]
    public async Task Cluster_page_is_refused_to_approvers_and_shown_to_operators()
    {
        await using var xan = await Person.SignInAsync(site, "xan@example.com", path: null);
        (await xan.Page.GotoAsync(xan.Url + "/cluster"))!.Status.ShouldBe(403);
        await using var yul = await Person.SignInAsync(site, "yul@example.com", roles: "operator", path: "/cluster");
        await Expect(yul.Page.Locator("#nodes tbody .pill")).ToHaveTextAsync(["Up"]);
        await Expect(yul.Page.Locator(".shards")).ToHaveCountAsync(0);
    }

    private static async Task CheckAsync(Person person, string where, List<string> faults)
    {
        foreach (var width in new[] { 320, 768, 1280 })
        {
            await person.Page.SetViewportSizeAsync(width, 800);
            if (await person.Page.EvaluateAsync<int>("document.documentElement.scrollWidth - innerWidth") > 0)
                faults.Add($"{where} is too wide at {width}");
        }

        faults.AddRange(await person.ViolationsAsync(where));
    }

    /// <summary>Names the person on the Personal data page, which leads to the confirmation.</summary>
    private static async Task AskToEraseAsync(Person person, string name)
    {
        await person.Page.GetByLabel("Person", new() { Exact = true }).FillAsync(name);
        await person.Button("Erase…").ClickAsync();
    }

    private static async Task EraseAsync(Person person, string reason)
    {
        await person.Page.GetByLabel("Reason").FillAsync(reason);
        await person.Page.GetByLabel("I confirm this is the right person").CheckAsync();
        await person.Button("Erase permanently").ClickAsync();
    }
}
