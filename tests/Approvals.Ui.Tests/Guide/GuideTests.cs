using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Guide;

/// <summary>The parts of the hosted manual that need a browser.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class GuideTests(SqliteTestSite site)
{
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
