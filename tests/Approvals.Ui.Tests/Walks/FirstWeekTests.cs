using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Channels.Tests.Email;
using Approvals.Channels.Tests.Slack;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Walks;

/// <summary>A team's first week on a new server, with a real SMTP server and the Slack mock. Only the channels are configured.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class FirstWeekTests(SqliteTestSite site) : IAsyncLifetime
{
    private const string Title = "Access to the orders database";
    private const string Password = "walnut ferry lantern";
    private const string Ann = "ann@example.com";
    private const string Maya = "maya@example.com";
    private const string Omar = "omar@example.com";
    private const string Lena = "lena@example.com";

    private readonly DirectoryInfo home = Directory.CreateTempSubdirectory("approvals-first-week-");
    private readonly List<IBrowserContext> browsers = [];
    private readonly List<ReadMail> emails = [];
    private MailServer smtp = null!;
    private FakeSlack slack = null!;
    private ServerProcess server = null!;

    public async Task InitializeAsync()
    {
        smtp = await MailServer.StartAsync();
        slack = await FakeSlack.StartAsync();
        slack.Add(Maya, "U0MAYA");
        slack.Add(Omar, "U0OMAR");
        slack.Add(Lena, "U0LENA");
        server = await Node.StartAsync(
            home.FullName,
            ("ASPNETCORE_ENVIRONMENT", "Production"),
            ("Auth__Jwt__SigningKey", ""),
            ("PublicUrl", Node.OwnUrl),
            ("Channels__Email__Host", "127.0.0.1"),
            ("Channels__Email__Port", smtp.Port.ToString(CultureInfo.InvariantCulture)),
            ("Channels__Email__Security", "none"),
            ("Channels__Email__FromEmail", "approvals@example.com"),
            ("Channels__Slack__BotToken", FakeSlack.Token),
            ("Channels__Slack__SigningSecret", FakeSlack.Secret),
            ("Channels__Slack__BaseUrl", slack.Url.ToString()));
    }

    public async Task DisposeAsync()
    {
        foreach (var browser in browsers)
            await browser.DisposeAsync();
        await server.DisposeAsync();
        await slack.DisposeAsync();
        smtp.Dispose();
        home.Delete(recursive: true);
    }

    [Fact]
    public async Task Group_is_notified_and_the_request_survives_a_forgotten_password_and_a_deactivation()
    {
        var ann = await SetUpAsync();
        await InviteAsync(ann, Maya, "Maya Okafor");
        var omar = await InviteAsync(ann, Omar, "Omar Haddad");
        var lena = await InviteAsync(ann, Lena, "Lena Fischer");
        await FormGroupAsync(ann, "security", Maya, Omar);
        await CreatePolicyAsync(ann);
        var request = await RequestAsync(ann);

        // Both members are notified on both channels, and nobody else is.
        (await EmailAsync(Maya, Title)).ShouldContain(request);
        (await EmailAsync(Omar, Title)).ShouldContain(request);
        await Eventually.Async(() => SlackRecipients().Count >= 2, because: "not both members got a Slack message");
        SlackRecipients().ShouldBe(["D0MAYA", "D0OMAR"], ignoreOrder: true);
        await Eventually.Async(async () =>
        {
            await ann.GotoAsync(request);
            // The section is collapsed, so its inner text is always empty.
            return !(await ann.Locator(".notified").TextContentAsync())!.Contains(" yet.", StringComparison.Ordinal);
        });
        await Expect(ann.Locator(".notified p", new() { HasText = "were notified by email" })).ToHaveTextAsync(Pattern("Maya.* and Omar"));
        await Expect(ann.Locator(".notified p", new() { HasText = "were notified in Slack" })).ToHaveTextAsync(Pattern("Maya.* and Omar"));
        await SaveScreenshotAsync(ann, "notified");

        var maya = await ResetPasswordAsync(Maya);
        await ApproveAsync(maya, request);

        await DeactivateAsync(ann, Lena, replacement: Omar);
        await lena.GotoAsync(request);
        await Expect(lena).ToHaveURLAsync(Pattern("/sign-in"));
        (await EmailAsync(Omar, Title)).ShouldContain(request);
        await ApproveAsync(omar, request);

        var approval = (await (await ann.APIRequest.GetAsync(request.Replace("/approvals/", "/api/approvals/"))).JsonAsync())!.Value;
        var votes = approval.GetProperty("votes").EnumerateArray().ToList();
        approval.GetProperty("effectiveStatus").GetString().ShouldBe("approved");
        votes.Select(vote => vote.GetProperty("by").GetString()).ShouldBe(["user:" + Maya, "user:" + Omar]);
        votes[0].TryGetProperty("resetBy", out _).ShouldBeFalse("no operator saw the reset link");
        votes[1].GetProperty("onBehalfOf").GetString().ShouldBe("user:" + Lena);
        slack.Faults.ShouldBeEmpty();
        await ann.GotoAsync(request);
        await SaveScreenshotAsync(ann, "approved");
    }

    private async Task<IPage> SetUpAsync()
    {
        await Eventually.Async(() => server.Output.Contains("/invite/", StringComparison.Ordinal));
        var page = await OpenBrowserAsync(LinkIn(server.Output));
        await page.Locator("#name").FillAsync(Ann);
        await page.GetByLabel("Full name").FillAsync("Ann Lee");
        await page.Locator("#password").FillAsync(Password);
        await ClickAsync(page, "Create account");
        await Expect(page.Locator("[data-checklist]")).ToBeVisibleAsync();
        return page;
    }

    /// <returns>The browser in which the person accepted the invitation.</returns>
    private async Task<IPage> InviteAsync(IPage admin, string address, string fullName)
    {
        await admin.GotoAsync(server.Url + "/people/invite");
        await admin.Locator("#invite-name").FillAsync(address);
        await admin.GetByLabel("Full name").FillAsync(fullName);
        await ClickAsync(admin, "Send invitation");
        var page = await OpenBrowserAsync(LinkIn(await EmailAsync(address, "/invite/")));
        await page.Locator("#password").FillAsync(Password);
        await ClickAsync(page, "Create account");
        await Expect(page).ToHaveURLAsync(server.Url + "/");
        return page;
    }

    private async Task FormGroupAsync(IPage admin, string name, params string[] members)
    {
        await admin.GotoAsync(server.Url + "/groups");
        await ClickAsync(admin, "New group");
        await admin.GetByLabel("Group name").FillAsync(name);
        await ClickAsync(admin, "Create group");
        foreach (var member in members)
        {
            await ClickAsync(admin, "Add a member");
            await admin.GetByRole(AriaRole.Combobox, new() { Name = "Name or email address" }).FillAsync(member);
            await admin.Keyboard.PressAsync("Enter");
            await Expect(admin.Locator("#members")).ToContainTextAsync(member);
        }

        await SaveScreenshotAsync(admin, "group");
    }

    /// <summary>The policy asks one member of the group, and then Lena.</summary>
    private async Task CreatePolicyAsync(IPage admin)
    {
        await admin.GotoAsync(server.Url + "/new-policy");
        await admin.Locator("#name").FillAsync("database-access");
        await admin.Locator("#requesters-entry").FillAsync(Ann);
        await admin.Locator("#approvers-0-entry").FillAsync("security");
        await admin.Locator("#stage-box-0").ClickAsync();
        await ClickAsync(admin, "Add stage");
        await admin.GetByText("More options").ClickAsync();
        await admin.Locator("#approvers-1-entry").FillAsync(Lena);
        await admin.Locator("#description").FillAsync("Temporary access to a production database");
        await ClickAsync(admin, "Review changes");
        await ClickAsync(admin, "Save policy");
        await Expect(admin).ToHaveURLAsync(Pattern("database-access"));
    }

    /// <returns>The URL of the request's page.</returns>
    private async Task<string> RequestAsync(IPage requester)
    {
        await requester.GotoAsync(server.Url + "/approvals/new");
        await requester.Locator("#title").FillAsync(Title);
        await ClickAsync(requester, "Review request");
        await ClickAsync(requester, "Submit request");
        var address = Pattern("^.*/approvals/[0-9a-f-]{36}");
        await Expect(requester).ToHaveURLAsync(address);
        return address.Match(requester.Url).Value;
    }

    /// <returns>A new browser, in which the person is signed in with a new password.</returns>
    private async Task<IPage> ResetPasswordAsync(string address)
    {
        var page = await OpenBrowserAsync(server.Url);
        await page.GetByRole(AriaRole.Link, new() { Name = "Forgot password?" }).ClickAsync();
        await Expect(page).ToHaveURLAsync(Pattern("/forgot-password"));
        await page.Locator("#name").FillAsync(address);
        await ClickAsync(page, "Email me a link");
        await page.GotoAsync(LinkIn(await EmailAsync(address, "/invite/")));
        await page.Locator("#password").FillAsync("copper meadow sailboat");
        await ClickAsync(page, "Reset password");
        await Expect(page).ToHaveURLAsync(server.Url + "/");
        return page;
    }

    private async Task DeactivateAsync(IPage admin, string address, string replacement)
    {
        await admin.GotoAsync(server.Url + "/people");
        await admin.GetByRole(AriaRole.Row, new() { Name = address }).GetByRole(AriaRole.Link).First.ClickAsync();
        await admin.GetByRole(AriaRole.Link, new() { Name = "Deactivate" }).ClickAsync();
        await Expect(admin.GetByRole(AriaRole.Table, new() { Name = "Affected requests" })).ToContainTextAsync(Title);
        await admin.GetByRole(AriaRole.Combobox, new() { Name = "Replace with" }).FillAsync(replacement);
        await SaveScreenshotAsync(admin, "deactivate");
        await ClickAsync(admin, "Deactivate");
        await Expect(admin.Locator("#replaced")).ToContainTextAsync(Pattern("Replaced by Omar Haddad"));
    }

    private static async Task ApproveAsync(IPage approver, string request)
    {
        await approver.GotoAsync(request);
        await ClickAsync(approver, "Approve");
        await approver.RunAndWaitForResponseAsync(() => ClickAsync(approver, "Confirm"), FormResponse.Matches);
    }

    /// <summary>Takes the first email to this address that contains the text.</summary>
    private async Task<string> EmailAsync(string address, string text)
    {
        while (!emails.Exists(Matches))
            emails.Add(await smtp.NextAsync());
        var email = emails.First(Matches);
        emails.Remove(email);
        return email.Part("text/plain");

        bool Matches(ReadMail mail) => mail.To.Contains(address) && mail.Part("text/plain").Contains(text, StringComparison.Ordinal);
    }

    private List<string> SlackRecipients() => [.. slack.Messages.Keys.Select(key => key.Split('/')[0])];

    private async Task<IPage> OpenBrowserAsync(string url)
    {
        var browser = await site.Browser.NewContextAsync();
        browsers.Add(browser);
        var page = await browser.NewPageAsync();
        await page.GotoAsync(url);
        return page;
    }

    private static async Task SaveScreenshotAsync(IPage page, string name)
    {
        if (Environment.GetEnvironmentVariable("APPROVALS_SCREENSHOTS") is { } directory)
            await page.ScreenshotAsync(new() { Path = Path.Combine(directory, $"week-{name}.png"), FullPage = true });
    }

    private static Task ClickAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private static string LinkIn(string text) => Pattern(@"http://\S+/invite/\w+").Match(text).Value;

    private static Regex Pattern(string pattern) => new(pattern, RegexOptions.None, TimeSpan.FromMinutes(1));
}
