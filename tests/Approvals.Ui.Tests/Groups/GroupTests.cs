using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Groups;

/// <summary>Groups, pickers and browser notifications.</summary>
[Trait("Tier", "Release")]
public sealed class GroupTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    private const string AllRoles = "requester,approver,operator";

    /// <summary>Keeps the real notifications in <c>shown</c>, because a test cannot see those of the operating system.</summary>
    private const string RecordNotifications = """
        window.shown = [];
        window.Notification = class extends Notification {
          constructor(title, options) { super(title, options); shown.push(this); }
        };
        """;

    [Fact]
    public async Task Operator_forms_a_group_and_picks_it_in_a_policy_by_keyboard()
    {
        await site.InviteAsync("maya@example.com", "Maya Okafor");
        await using var owen = await Person.SignInAsync(site, "owen@example.com", roles: AllRoles, path: "/groups");
        var page = owen.Page;
        await owen.PressOnAsync(owen.Button("New group"));
        await owen.TypeAsync(page.GetByLabel("Group name"), "security");
        await owen.GoAsync(owen.Button("Create group"));

        await owen.PressOnAsync(owen.Button("Add a member"));
        var member = page.GetByRole(AriaRole.Combobox, new() { Name = "Name or email address" });
        await owen.TypeAsync(member, "oka");
        await Expect(page.GetByRole(AriaRole.Option)).ToContainTextAsync(["Maya Okafor"]);
        await page.Keyboard.PressAsync("ArrowDown");
        await Expect(member).ToHaveAttributeAsync("aria-expanded", "true");
        await Expect(member).ToHaveAttributeAsync("aria-activedescendant", "member-options-0");
        (await owen.ViolationsAsync("an open picker")).ShouldBeEmpty();
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator(".picker-chip .who")).ToHaveTextAsync("Maya Okafor (maya@example.com)");
        await Expect(member).ToHaveAttributeAsync("aria-expanded", "false");
        await owen.GoAsync(owen.Button("Add"));
        await Expect(page.Locator("#members")).ToContainTextAsync("Maya Okafor (maya@example.com)");

        await owen.OpenAsync("/new-policy");
        var approvers = page.Locator("#approvers-0");
        await owen.TypeAsync(page.GetByRole(AriaRole.Combobox, new() { Name = "Approvers" }), "securty");
        await owen.PressOnAsync(owen.Button("Did you mean group:security?"));
        await Expect(approvers).ToHaveValueAsync("group:security");
        await page.Keyboard.TypeAsync("may");
        await Expect(page.Locator("[role=option]")).ToContainTextAsync(["Maya Okafor"]);
        (await owen.ViolationsAsync("an open picker for several names")).ShouldBeEmpty();
        await page.Locator("[role=option]").First.ClickAsync();
        await Expect(approvers).ToHaveValueAsync("group:security\nuser:maya@example.com");

        await page.Keyboard.TypeAsync("service:ci,service:ci\ngroup:cn=legal,dc=example\nmistake\n");
        await page.Keyboard.PressAsync("Backspace");
        await owen.PressOnAsync(owen.Button("Remove group:security"));
        await Expect(approvers).ToHaveValueAsync("user:maya@example.com\nservice:ci\ngroup:cn=legal,dc=example");
        await Expect(page.Locator(".picker-chip")).ToHaveCountAsync(3);
        await Expect(page.Locator("#approvers-0-entry")).ToBeFocusedAsync();
        owen.Complaints.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("/new-policy", "approvers-0", "Tom", "Tom Baker", "user:tb@example.com")]
    [InlineData("/people/invite", "invite-manager", "Tom", "Tom Baker", "tb@example.com")]
    [InlineData("/people/invite", "invite-groups", "tool", "toolsmiths", "toolsmiths")]
    [InlineData("/groups/members?group=toolsmiths", "member", "Tom", "Tom Baker", "tb@example.com")]
    [InlineData("/history", "filter-requester", "Tom", "Tom Baker", "user:tb@example.com")]
    [InlineData("/new-policy", "approvers-0", "zed", "zed", "user:zed")]
    [InlineData("/new-policy", "approvers-0", "Zed Li", "Zed Li", "user:z2@example.com")]
    [InlineData("/new-policy", "approvers-0", "toolsmiths", "toolsmiths", "group:toolsmiths")]
    public async Task Enter_takes_the_best_suggestion_before_and_after_it_has_loaded(
        string path, string id, string typed, string first, string value)
    {
        await using var owen = await OpenPickerAsync(path, id);
        var page = owen.Page;
        var entry = page.Locator($"#{id}-entry");
        await entry.FillAsync(typed);
        await Expect(page.Locator("[role=option]").First).ToContainTextAsync(first);
        await entry.PressAsync("Enter");
        await Expect(page.Locator("#" + id)).ToHaveValueAsync(value);

        await entry.PressAsync("Backspace");
        var answer = await HoldSuggestionsAsync(page);
        await entry.FillAsync(typed);
        await entry.PressAsync("Enter");
        await Expect(page.Locator("#" + id)).ToHaveValueAsync(typed);
        answer.SetResult();

        await Expect(page.Locator("#" + id)).ToHaveValueAsync(value);
        page.Url.ShouldBe(owen.Url + path);
        owen.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Text_as_typed_is_the_last_option_and_typing_continues_during_a_lookup()
    {
        await using var owen = await OpenPickerAsync("/new-policy", "approvers-0");
        var page = owen.Page;
        await page.Locator("#approvers-0-entry").FillAsync("Tom");
        await Expect(page.Locator("[role=option]")).ToContainTextAsync(["Tom Baker", "Use “Tom” as typed"]);
        await page.Keyboard.PressAsync("ArrowUp");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("#approvers-0")).ToHaveValueAsync("Tom");

        var answer = await HoldSuggestionsAsync(page);
        await page.Keyboard.TypeAsync("baker\nz2@example.com\ntool\nservice:c");
        answer.SetResult();

        await Expect(page.Locator("#approvers-0"))
            .ToHaveValueAsync("Tom\nuser:tb@example.com\nz2@example.com\ngroup:toolsmiths\nservice:c");
        await Expect(page.Locator("#approvers-0-entry")).ToHaveValueAsync("service:c");
        owen.Complaints.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("Tom\n\n")]
    [InlineData("tb@example.com\n")]
    public async Task Form_is_submitted_only_after_the_lookup(string keys)
    {
        await using var owen = await OpenPickerAsync("/people/edit?login=tbaker", "owner");
        var answer = await HoldSuggestionsAsync(owen.Page);

        await owen.Page.Locator("#owner-entry").PressSequentiallyAsync(keys);
        answer.SetResult();

        await Expect(owen.Page.Locator("h1")).ToHaveTextAsync("tb@example.com");
        await Expect(owen.Page.GetByLabel("GitHub or GitLab name")).ToHaveValueAsync("tbaker");
        owen.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Picker_keeps_its_text_and_focus_during_a_live_update()
    {
        var id = await site.AskAsync(new { title = "Hand over", approvers = new[] { "user:hal@example.com" } });
        await using var hal = await Person.SignInAsync(site, "hal@example.com", path: $"/approvals/{id}");
        await hal.WaitForStreamAsync();
        await hal.MoreActions.ClickAsync();
        await hal.Link("Delegate my vote").ClickAsync();
        await hal.Page.GetByRole(AriaRole.Combobox, new() { Name = "Delegate to" }).FillAsync("ida@");

        await site.CommentAsync(id, "lea@example.com");
        await Expect(hal.Page.Locator("#request")).ToContainTextAsync("A word.");
        await hal.Page.Keyboard.TypeAsync("example.com");
        await hal.Page.Keyboard.PressAsync("Tab");

        await Expect(hal.Page.Locator(".picker-chip .who")).ToHaveTextAsync("ida@example.com");
        await Expect(hal.Page.Locator("[name=to]")).ToHaveValueAsync("ida@example.com");
        hal.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Picker_in_the_filter_menu_closes_before_the_menu_and_filters_the_list()
    {
        string[] approvers = ["user:finn@example.com"];
        await site.AskAsync(new { title = "From Quentin", approvers }, "quentin@example.com");
        await site.AskAsync(new { title = "From the pipeline", approvers });
        await using var finn = await Person.SignInAsync(site, "finn@example.com");
        var option = finn.Page.Locator("[role=option]");
        await finn.Page.Locator(".more-filters > summary").ClickAsync();
        await finn.Page.Locator("#filter-requester-entry").FillAsync("que");
        await Expect(option).ToContainTextAsync(["quentin@example.com"]);
        await finn.Page.Keyboard.PressAsync("Escape");
        await Expect(option).ToHaveCountAsync(0);
        await finn.Page.Keyboard.PressAsync("ArrowDown");
        await option.First.ClickAsync();
        await finn.Button("Apply").ClickAsync();
        await Expect(finn.Page.Locator("[data-list] [data-title]")).ToHaveTextAsync(["From Quentin"]);
        finn.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task New_request_shows_one_notification_across_tabs_and_a_click_opens_it()
    {
        // The headless shell denies all notifications.
        await using var browser = await site.StartKeepingBrowserAsync();
        var options = new BrowserNewContextOptions { Permissions = ["notifications"] };
        await using var nora = await Person.SignInAsync(site, "nora@example.com", options, browser: browser, path: null);
        await nora.Page.Context.AddInitScriptAsync(RecordNotifications);
        await nora.OpenAsync("/settings");
        await nora.Page.GetByLabel("Notify me in this browser").ClickAsync();
        await Expect(nora.Page.GetByText("Notifications are on.")).ToBeVisibleAsync();
        IPage[] tabs = [nora.Page, await nora.NewTabAsync()];
        foreach (var tab in tabs)
        {
            await tab.GotoAsync(nora.Url + "/history");
            await Expect(tab.Locator("html[data-live]")).ToHaveCountAsync(1);
        }

        string[] approvers = ["user:nora@example.com"];
        await site.AskAsync(new { title = "Her own", approvers = new[] { "user:finn2@example.com" } }, "nora@example.com");
        var id = await AskAndWaitAsync("First");
        await AskAndWaitAsync("Second");
        (await TitlesAsync()).ShouldBe(["First", "Second"], ignoreOrder: true);

        var opened = await nora.Page.Context.RunAndWaitForPageAsync(() => Task.WhenAll(tabs.Select(tab =>
            tab.EvaluateAsync("shown.find(each => each.title === 'First')?.dispatchEvent(new Event('click'))"))));
        await Expect(opened).ToHaveURLAsync($"{nora.Url}/approvals/{id}");
        nora.Complaints.ShouldBeEmpty();

        // Both tabs have asked about the request when this returns.
        async Task<string> AskAndWaitAsync(string title)
        {
            var answers = tabs.Select(tab => tab.WaitForResponseAsync("**/waiting/alerts*")).ToList();
            var created = await site.AskAsync(new { title, approvers });
            await Task.WhenAll(answers);
            await Testing.Eventually.Async(async () => (await TitlesAsync()).Contains(title, StringComparer.Ordinal));
            return created;
        }

        async Task<IEnumerable<string>> TitlesAsync() =>
            (await Task.WhenAll(tabs.Select(tab => tab.EvaluateAsync<string[]>("shown.map(each => each.title)")))).SelectMany(all => all);
    }

    [Theory]
    [InlineData("Object.defineProperty(window, 'isSecureContext', { value: false })", "only over HTTPS")]
    [InlineData("delete window.Notification", "doesn't support notifications")]
    [InlineData("Object.defineProperty(Notification, 'permission', { value: 'denied' })", "hasn't allowed notifications")]
    public async Task Settings_say_why_notifications_are_unavailable(string browserState, string message)
    {
        await using var ivo = await Person.SignInAsync(site, "ivo@example.com", browser: site.Browser, path: null);
        await ivo.Page.AddInitScriptAsync(browserState);
        await ivo.OpenAsync("/settings");
        await Expect(ivo.Page.GetByText(message)).ToBeVisibleAsync();
        await Expect(ivo.Page.GetByLabel("Notify me in this browser")).Not.ToBeCheckedAsync();
    }

    /// <summary>Delays all suggestions until the result is set.</summary>
    private static async Task<TaskCompletionSource> HoldSuggestionsAsync(IPage page)
    {
        var answer = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.RouteAsync("**/suggestions?*", async route =>
        {
            await answer.Task;
            await route.ContinueAsync();
        });
        return answer;
    }

    /// <summary>Among the names that start with Zed, the exact ones come last in the alphabet.</summary>
    private async Task<Person> OpenPickerAsync(string path, string id)
    {
        string[] groups = ["toolsmiths"];
        await site.OperateAsync("/api/invitations", new { name = "tb@example.com", displayName = "Tom Baker", groups });
        await site.InviteAsync("z1@example.com", "Zed Lindgren");
        await site.InviteAsync("z2@example.com", "Zed Li");
        await site.InviteAsync("zed", "Other Person");
        var owen = await Person.SignInAsync(site, "owen@example.com", roles: AllRoles, browser: site.Browser, path: path);
        if (id == "member")
            await owen.Button("Add a member").ClickAsync();
        if (id == "filter-requester")
            await owen.Page.Locator(".more-filters > summary").ClickAsync();
        return owen;
    }
}
