using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.PolicyEditor;

/// <summary>The templates in the editor at 1280 × 720, on a server that does not know their groups.</summary>
[Trait("Tier", "Release")]
public sealed class PolicyTemplateTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    private static readonly LocatorAssertionsToHaveTextOptions AsShown = new() { UseInnerText = true };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_template_is_short_and_has_its_approvers_on_the_first_screen(bool hasScript)
    {
        await using var owen = await OpenAsync("blank", hasScript);
        var page = owen.Page;
        var templates = await page.Locator(".tabs a").EvaluateAllAsync<string[]>("links => links.map(link => link.href)");
        templates.Length.ShouldBeGreaterThan(1);

        foreach (var template in templates)
        {
            await page.GotoAsync(template);
            await Expect(page.Locator(hasScript ? "#requesters-entry" : "#requesters")).ToBeVisibleAsync();

            (await page.EvaluateAsync<int>("document.documentElement.scrollHeight")).ShouldBeLessThanOrEqualTo(1400, template);
            var lastApprovers = page.Locator("#stages :is(.line-words, .for-people, [name=autoApprove])")
                .Filter(new() { Visible = true }).Last;
            var box = (await lastApprovers.BoundingBoxAsync()).ShouldNotBeNull(template);
            (box.Y + box.Height).ShouldBeLessThanOrEqualTo(720, template);
            await Expect(page.GetByRole(AriaRole.Radio)).ToHaveCountAsync(2);
            if (hasScript)
                (await owen.ViolationsAsync(template)).ShouldBeEmpty();
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Line_is_edited_with_the_keyboard_and_never_shows_its_old_words(bool hasScript)
    {
        const string Edited = "Finance: 1 person from finance (mandatory) if amount is greater than 500";
        await using var owen = await OpenAsync("expense", hasScript);
        var page = owen.Page;
        var line = page.Locator("#stage-box-1");
        await Expect(line).ToHaveTextAsync("Finance: 1 person from finance (mandatory) if amount is greater than 1000", AsShown);
        await owen.TypeAsync(page.Locator("#name"), hasScript ? "with-script" : "without-script");

        await owen.PressOnAsync(line);
        await owen.TypeAsync(page.Locator("#when-value-1"), "500");
        await owen.PressOnAsync(line);

        await Expect(line).ToHaveTextAsync(hasScript ? Edited : "Stage 2", AsShown);
        await owen.GoAsync(owen.Button("Review changes"));
        await Expect(line).ToHaveTextAsync(Edited, AsShown);
        await owen.GoAsync(owen.Button("Save policy"));
        await owen.OpenAsync(hasScript ? "/policies/with-script" : "/policies/without-script");
        await Expect(page.Locator(".policy-facts")).ToContainTextAsync("If amount is greater than 500");
    }

    [Fact]
    public async Task Edited_line_has_no_words_if_the_server_does_not_describe_it()
    {
        await using var owen = await OpenAsync("expense", hasScript: true);
        var page = owen.Page;
        var line = page.Locator("#field-box-2");
        await page.RouteAsync("**/new-policy", route => route.FulfillAsync(new() { Body = "Maintenance" }), new() { Times = 1 });

        await line.ClickAsync();
        await page.Locator("[name=field-required-2]").CheckAsync();
        await page.RunAndWaitForResponseAsync(() => line.ClickAsync(), "**/new-policy");

        await Expect(line).ToHaveTextAsync("Form field 3", AsShown);
        await owen.GoAsync(owen.Button("Review changes"));
        await Expect(line).ToHaveTextAsync("Receipt: a link (required)", AsShown);
    }

    private Task<Person> OpenAsync(string template, bool hasScript) => Person.SignInAsync(
        site, "owen@example.com", new() { JavaScriptEnabled = hasScript }, roles: "operator", browser: site.Browser,
        path: "/new-policy?from=" + template);
}
