using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Layout;

/// <summary>Browsers have no <c>navigator.clipboard</c> over plain HTTP. Loopback counts as secure, so these tests remove it.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class CopyTests(SqliteTestSite site)
{
    [Fact]
    public async Task Copy_works_without_the_clipboard_API_and_says_when_it_cannot()
    {
        await using var ada = await Person.SignInAsync(
            site, "ada@example.com", roles: "operator", browser: site.Browser, path: "/keys/new");
        await ada.Page.Locator("#key-name").FillAsync("copied");
        await ada.Button("Create key").ClickAsync();
        var key = await ada.Page.Locator("#new-key").InnerTextAsync();
        await Expect(ada.Page.Locator("html.js")).ToHaveCountAsync(1);
        await ada.Page.EvaluateAsync("delete Navigator.prototype.clipboard");

        await ada.Button("Copy").ClickAsync();

        await Expect(ada.Page.Locator("[data-announce]")).ToHaveTextAsync("Copied");
        await ada.Page.EvaluateAsync("document.querySelector('main').append(Object.assign(document.createElement('input'), { id: 'to' }))");
        await ada.Page.Locator("#to").PressAsync("ControlOrMeta+V");
        await Expect(ada.Page.Locator("#to")).ToHaveValueAsync(key);

        await ada.Page.EvaluateAsync("() => { document.execCommand = () => false; }");
        await ada.Button("Copy").ClickAsync();
        await Expect(ada.Page.Locator("[data-announce]")).ToContainTextAsync("Couldn't copy");
        (await ada.Page.EvaluateAsync<string>("getSelection().toString().trim()")).ShouldBe(key);
    }

    [Fact]
    public async Task Reload_of_a_new_key_reads_the_list_and_does_not_send_the_form_again()
    {
        await using var ada = await Person.SignInAsync(
            site, "ada@example.com", roles: "operator", browser: site.Browser, path: "/keys/new");
        await ada.Page.Locator("#key-name").FillAsync("reloaded");
        await ada.Button("Create key").ClickAsync();
        await Expect(ada.Page.Locator("html.js #new-key")).ToHaveCountAsync(1);

        var response = await ada.Page.ReloadAsync();

        response!.Request.Method.ShouldBe("GET");
    }
}
