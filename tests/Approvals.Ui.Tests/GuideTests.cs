using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests;

/// <summary>The parts of the hosted manual that need a browser.</summary>
[Collection(OnAnotherSite.Name)]
public sealed class GuideTests(SqliteTestSite site)
{
    [Theory]
    [InlineData("sign-in#too-many-groups", "sso#too-many-groups")]
    [InlineData("troubleshooting#a-clock-is-wrong", "troubleshooting#a-nodes-clock-is-out-of-sync")]
    public async Task Released_link_leads_to_the_section_that_has_moved(string released, string current)
    {
        await using var ada = await Person.SignInAsync(site, "ada@example.com", path: null);

        await ada.Page.GotoAsync($"{ada.Url}/docs/guide/{released}", new() { WaitUntil = WaitUntilState.Commit });

        await Expect(ada.Page).ToHaveURLAsync($"{ada.Url}/docs/guide/{current}");
        await Expect(ada.Page.Locator($"#{current.Split('#')[1]}")).ToBeInViewportAsync();
        await Expect(ada.Page.Locator(".guide-moved:visible")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Copy_button_copies_its_own_block()
    {
        await using var ada = await Person.SignInAsync(site, "ada@example.com", path: "/docs/guide/policies");
        await ada.Page.EvaluateAsync("() => { navigator.clipboard.writeText = async text => { window.copied = text; }; }");
        var block = ada.Page.Locator(".guide-code").Nth(1);

        await block.Locator("button").ClickAsync();

        await Expect(ada.Page.Locator("[data-announce]")).ToHaveTextAsync("Copied");
        (await ada.Page.EvaluateAsync<string>("window.copied")).ShouldBe(await block.Locator("code").TextContentAsync());
    }
}
