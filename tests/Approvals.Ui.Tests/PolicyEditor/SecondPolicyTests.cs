using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.PolicyEditor;

/// <summary>On a new server, a team sets up deploys for engineers and expenses for everyone, in the browser and without JSON.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class SecondPolicyTests(SqliteTestSite site) : IAsyncLifetime, IDisposable
{
    private readonly Installation installation = new();
    private readonly List<IBrowserContext> browsers = [];
    private ServerProcess server = null!;

    public async Task InitializeAsync() =>
        server = await Node.StartAsync(installation.Folder, ("ASPNETCORE_ENVIRONMENT", "Production"), ("Auth__Jwt__SigningKey", ""));

    public async Task DisposeAsync()
    {
        foreach (var browser in browsers)
            await browser.DisposeAsync();
        await server.DisposeAsync();
    }

    public void Dispose() => installation.Dispose();

    [Fact]
    public async Task Engineers_deploy_and_everyone_files_expenses()
    {
        var admin = await SetUpAsync();
        var manager = await InviteAsync(admin, "maya@example.com", "release");
        var accountant = await InviteAsync(admin, "finn@example.com", "finance");
        var engineer = await InviteAsync(admin, "erin@example.com", "engineering", manager: "maya@example.com");
        var seller = await InviteAsync(admin, "sam@example.com", "sales", manager: "maya@example.com");
        await CreateDeployPolicyAsync(admin);
        await CreateExpensePolicyAsync(admin);

        await engineer.GotoAsync(server.Url + "/policies");
        await Expect(engineer.GetByRole(AriaRole.Rowheader)).ToHaveTextAsync(["expenses", "production-deploy"]);
        await seller.GotoAsync(server.Url + "/policies");
        await Expect(seller.GetByRole(AriaRole.Rowheader)).ToHaveTextAsync(["expenses"]);
        await seller.GotoAsync(server.Url + "/approvals/new?policy=production-deploy");
        await Expect(seller.Locator("[name=policy][value=production-deploy]")).ToHaveCountAsync(0);

        var atLimit = await FileExpenseAsync(seller, "500");
        await ShouldNotVoteAsync(atLimit, seller, accountant);
        (await ApproveAsync(manager, atLimit)).ShouldBe("approved");

        var aboveLimit = await FileExpenseAsync(engineer, "500,01");
        await ShouldNotVoteAsync(aboveLimit, engineer, accountant);
        (await ApproveAsync(manager, aboveLimit)).ShouldBe("pending");
        await accountant.ReloadAsync();
        await Expect(accountant.Locator("#request")).ToContainTextAsync(Pattern(@"Amount\D*500\.01"));
        (await ApproveAsync(accountant, aboveLimit)).ShouldBe("approved");

        // The administrator has no manager, so the fallback decides.
        var withoutManager = await FileExpenseAsync(admin, "20");
        await ShouldNotVoteAsync(withoutManager, manager);
        (await ApproveAsync(accountant, withoutManager)).ShouldBe("approved");

        await SignInCliAsync(engineer);
        var run = installation.RunAsync("approvals run -- touch deployed");
        await manager.GotoAsync(server.Url);
        await manager.Locator(".card", new() { HasText = "touch deployed" }).ClickAsync();
        var deploy = await RequestPathAsync(manager);
        (await ReadAsync(manager, deploy)).GetProperty("policy").GetProperty("name").GetString().ShouldBe("production-deploy");
        await ShouldNotVoteAsync(deploy, engineer, accountant);
        File.Exists(installation.PathOf("deployed")).ShouldBeFalse();
        (await ApproveAsync(manager, deploy)).ShouldBe("approved");
        await run;
        File.Exists(installation.PathOf("deployed")).ShouldBeTrue();
    }

    private async Task<IPage> SetUpAsync()
    {
        await Eventually.Async(() => server.Output.Contains("/invite/", StringComparison.Ordinal));
        var page = await OpenBrowserAsync(Pattern(@"http://\S+/invite/\w+").Match(server.Output).Value);
        await page.Locator("#name").FillAsync("ann@example.com");
        await CreateAccountAsync(page);
        return page;
    }

    /// <returns>The browser in which the person accepted the invitation.</returns>
    private async Task<IPage> InviteAsync(IPage admin, string address, string group, string? manager = null)
    {
        await admin.GotoAsync(server.Url + "/people/invite");
        await admin.Locator("#invite-groups-entry").FillAsync(group);
        await admin.Locator("#invite-manager-entry").FillAsync(manager ?? "");
        await admin.Locator("#invite-name").FillAsync(address);
        await ClickAsync(admin, "Create invitation link");
        var link = await admin.Locator("#new-link").InnerTextAsync();
        var page = await OpenBrowserAsync(link);
        await CreateAccountAsync(page);
        return page;
    }

    private async Task CreateAccountAsync(IPage page)
    {
        await page.Locator("#password").FillAsync("walnut ferry lantern");
        await ClickAsync(page, "Create account");
        await Expect(page).ToHaveURLAsync(server.Url + "/");
    }

    private async Task CreateDeployPolicyAsync(IPage admin)
    {
        await StartPolicyAsync(admin, "Deploy", "production-deploy");
        await admin.Locator(".picker-box:has(#requesters-entry) [name=remove-chip]").ClickAsync();
        await admin.GetByText("More options").ClickAsync();
        await admin.Locator("#requesters-entry").FillAsync("engineering");
        await admin.Locator("#approvers-0-entry").FillAsync("release");
        await admin.Locator("#description").FillAsync("Engineers deploy to production.");
        await SavePolicyAsync(admin);
        await Expect(admin.Locator(".policy-facts")).ToContainTextAsync("Only engineering.");
    }

    private async Task CreateExpensePolicyAsync(IPage admin)
    {
        await StartPolicyAsync(admin, "Expense", "expenses");
        await Expect(admin.Locator("[name=audience][value=everyone]")).ToBeCheckedAsync();
        await admin.Locator("#stage-box-1").ClickAsync();
        await admin.Locator("#when-value-1").FillAsync("500");
        await SavePolicyAsync(admin);
        await Expect(admin.GetByRole(AriaRole.Table, new() { Name = "Approval rules" }).Locator("tbody tr"))
            .ToContainTextAsync(["The requester's manager", "If amount is greater than 500"]);
        (await admin.ViolationsAsync()).ShouldBeEmpty();
    }

    private async Task StartPolicyAsync(IPage admin, string template, string name)
    {
        await admin.GotoAsync(server.Url + "/new-policy");
        await admin.GetByRole(AriaRole.Link, new() { Name = template, Exact = true }).ClickAsync();
        await Expect(admin.Locator("#name")).ToHaveValueAsync(name);
    }

    private static async Task SavePolicyAsync(IPage admin)
    {
        await ClickAsync(admin, "Review changes");
        await ClickAsync(admin, "Save policy");
        await Expect(admin.GetByText("Policy saved.")).ToBeVisibleAsync();
    }

    /// <returns>The path of the request's page.</returns>
    private async Task<string> FileExpenseAsync(IPage requester, string amount)
    {
        await requester.GotoAsync(server.Url + "/approvals/new?policy=expenses");
        await requester.Locator("#title").FillAsync("Conference trip");
        await requester.GetByLabel("Amount").FillAsync(amount);
        await requester.GetByLabel("Date of purchase").FillAsync("2026-03-02");
        await ClickAsync(requester, "Review request");
        await ClickAsync(requester, "Submit request");
        return await RequestPathAsync(requester);
    }

    private async Task SignInCliAsync(IPage person)
    {
        var (url, code, login) = await installation.StartLoginAsync(server);
        await person.GotoAsync(url);
        await person.GetByLabel("Code").FillAsync(code);
        await ClickAsync(person, "Continue");
        await ClickAsync(person, "Sign in the CLI");
        await login;
    }

    private async Task ShouldNotVoteAsync(string request, params IPage[] people)
    {
        foreach (var person in people)
        {
            await person.GotoAsync(server.Url + request);
            await Expect(Button(person, "Approve")).ToHaveCountAsync(0);
        }
    }

    /// <returns>The request's status after the vote.</returns>
    private async Task<string?> ApproveAsync(IPage approver, string request)
    {
        await approver.GotoAsync(server.Url + request);
        await ClickAsync(approver, "Approve");
        await PostAsync(approver, "Confirm");
        return (await ReadAsync(approver, request)).GetProperty("effectiveStatus").GetString();
    }

    private async Task<JsonElement> ReadAsync(IPage person, string request)
    {
        var response = await person.APIRequest.GetAsync($"{server.Url}/api{request}");
        return JsonElement.Parse(await response.TextAsync());
    }

    private async Task<IPage> OpenBrowserAsync(string url)
    {
        var browser = await site.Browser.NewContextAsync();
        browsers.Add(browser);
        var page = await browser.NewPageAsync();
        await page.GotoAsync(url);
        return page;
    }

    private static async Task<string> RequestPathAsync(IPage page)
    {
        var path = Pattern("/approvals/[0-9a-f-]{36}");
        await Expect(page).ToHaveURLAsync(path);
        return path.Match(page.Url).Value;
    }

    private static Task<IResponse> PostAsync(IPage page, string button) =>
        page.RunAndWaitForResponseAsync(() => ClickAsync(page, button), FormResponse.Matches);

    private static Task ClickAsync(IPage page, string button) => Button(page, button).ClickAsync();

    private static ILocator Button(IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static Regex Pattern(string pattern) => new(pattern, RegexOptions.None, TimeSpan.FromMinutes(1));
}
