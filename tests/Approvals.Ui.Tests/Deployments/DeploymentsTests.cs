using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Deployments;

/// <summary>The overview of deployments in a browser.</summary>
public sealed class DeploymentsTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    [Fact]
    public async Task Overview_follows_a_request_that_its_reader_cannot_open_and_an_operator_hides_the_service()
    {
        const string Pipeline = "overview-ci@example.com";
        string[] requesters = [$"user:{Pipeline}"];
        await site.PutPolicyAsync("overview", new { environment = "staging", autoApprove = true, requesters });
        await using var otto = await Person.SignInAsync(site, "otto@example.com", roles: "requester", path: "/requests");
        await otto.Page.GetByRole(AriaRole.Link, new() { Name = "Deployments" }).ClickAsync();
        await otto.WaitForStreamAsync();
        await otto.Page.GetByRole(AriaRole.Searchbox).FillAsync("half-typ");

        var id = await site.AskAsync(new { policy = "overview", service = "half-typed" }, Pipeline);
        await site.StartAsync(id, Pipeline);
        await site.ReportAttemptAsync(id, Pipeline, new { outcome = "failed" });

        await Expect(otto.Page.Locator(".overview tr", new() { HasText = "half-typed" })).ToContainTextAsync("Failed");
        await Expect(otto.Page.GetByRole(AriaRole.Searchbox)).ToHaveValueAsync("half-typ");
        otto.Complaints.ShouldBeEmpty();

        await using var olga = await Person.SignInAsync(site, "olga@example.com", roles: "operator", path: "/deployments");
        await olga.Page.GetByRole(AriaRole.Link, new() { Name = "half-typed" }).ClickAsync();
        await olga.Button("Hide").ClickAsync();
        await olga.Page.Locator("dialog:modal .primary").ClickAsync();
        await Expect(olga.Button("Show again")).ToBeVisibleAsync();
        await Expect(otto.Page.Locator(".overview tr", new() { HasText = "half-typed" })).ToHaveCountAsync(0);
    }
}
