using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.TwoPerson;

[Trait("Tier", "Release")]
public sealed class TwoPersonTests(TwoPersonTests.AdminTestSite site) : IClassFixture<TwoPersonTests.AdminTestSite>
{
    [Fact]
    public async Task One_operator_proposes_a_key_and_applies_it_after_another_has_approved()
    {
        await using var olga = await Person.SignInAsync(site, "olga@example.com", roles: "operator", path: "/keys/new");
        var banner = olga.Page.Locator("#admin-change");
        await olga.Page.Locator("[name=name]").FillAsync("nightly");
        await olga.GoAsync(olga.Button("Create key"));
        await Expect(banner).ToContainTextAsync("Nothing has changed yet");
        await olga.WaitForStreamAsync();
        var request = new Uri(olga.Page.Url).AbsolutePath;

        await using var omar = await Person.SignInAsync(site, "omar@example.com", roles: "operator", path: request);
        await Expect(omar.Title).ToContainTextAsync("service:nightly");
        await omar.ApproveAsync();

        await Expect(banner).ToContainTextAsync("approved, but not applied yet");
        (await olga.ViolationsAsync("an approved change")).ShouldBeEmpty();
        await olga.GoAsync(olga.Button("Apply"));
        await Expect(olga.Page.Locator("main")).ToContainTextAsync("Copy this key now");
        await olga.OpenAsync(request);
        await Expect(banner).ToContainTextAsync("This change was applied");
        olga.Complaints.ShouldBeEmpty();
    }

    public sealed class AdminTestSite : BrowserTestSite
    {
        protected override Task<(string Key, string Value)[]> NewDatabaseAsync() => Task.FromResult<(string, string)[]>(
        [
            ("Database__Provider", "sqlite"), ("Database__ConnectionString", "Data Source=site.db"),
            ("Approvals__Admin__Approvers", "user:olga@example.com,user:omar@example.com"),
        ]);
    }
}
