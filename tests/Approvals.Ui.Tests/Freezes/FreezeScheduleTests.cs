using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Freezes;

/// <summary>The pages of a weekly freeze, on a phone and a desktop, in both themes.</summary>
[Trait("Tier", "Release")]
public sealed class FreezeScheduleTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    [Fact]
    public async Task Operator_saves_a_schedule_lifts_one_occurrence_and_removes_the_schedule()
    {
        await site.PutPolicyAsync("production-deploy", new { approvers = (string[])["group:security"], validForMs = 3_600_000 });
        await using var olga = await Person.SignInAsync(site, "olga@example.com", roles: "operator", path: "/freezes/new");
        var page = olga.Page;
        var today = TimeProvider.System.GetUtcNow();
        await Expect(page.GetByLabel("Start day")).ToBeHiddenAsync();
        await page.GetByLabel("Reason").FillAsync("No deployments at the weekend");
        await page.GetByLabel("Only selected policies").CheckAsync();
        await page.GetByLabel("production-deploy").CheckAsync();
        await page.GetByLabel("Repeats weekly").CheckAsync();
        await page.GetByLabel("Start day").SelectOptionAsync(today.AddDays(-1).DayOfWeek.ToString());
        await page.GetByLabel("End day").SelectOptionAsync(today.AddDays(2).DayOfWeek.ToString());
        await page.GetByLabel("Time zone").FillAsync("Berlin");
        await olga.Button("Review schedule").ClickAsync();
        await Expect(page.GetByText("Did you mean Europe/Berlin?")).ToBeVisibleAsync();
        var faults = await page.FaultsInEveryLayoutAsync("schedule-form");

        await page.GetByLabel("Time zone").FillAsync("Europe/Berlin");
        await olga.Button("Review schedule").ClickAsync();
        await Expect(page.GetByText("Each freeze lasts 2 days 16 h")).ToBeVisibleAsync();
        faults.AddRange(await page.FaultsInEveryLayoutAsync("schedule-preview"));
        await olga.GoAsync(olga.Button("Save schedule"));
        await Expect(page.GetByText("outlasts the validity of production-deploy (1 h)")).ToBeVisibleAsync();
        var schedule = new Uri(page.Url).AbsolutePath;
        faults.AddRange(await page.FaultsInEveryLayoutAsync("schedule"));

        await olga.GoAsync(page.GetByRole(AriaRole.Link, new() { Name = "create a new one from it" }));
        await Expect(page.GetByLabel("Time zone")).ToHaveValueAsync("Europe/Berlin");
        await Expect(page.GetByLabel("production-deploy")).ToBeCheckedAsync();

        await olga.OpenAsync(schedule + "/remove");
        await Expect(page.GetByText("This lifts the current freeze and all planned ones.")).ToBeVisibleAsync();
        faults.AddRange(await page.FaultsInEveryLayoutAsync("schedule-removal"));

        await olga.OpenAsync("/freezes");
        await Expect(page.Locator("tbody tr")).ToHaveCountAsync(1);
        await Expect(page.Locator("#freeze-banner a")).ToHaveTextAsync("View freeze");
        faults.AddRange(await page.FaultsInEveryLayoutAsync("schedule-list"));

        await olga.OpenAsync("/freezes/new");
        await page.GetByLabel("Reason").FillAsync("Checkout outage");
        await olga.GoAsync(olga.Button("Start freeze"));
        await Expect(page.GetByText("can outlast the validity of production-deploy (1 h)")).ToBeVisibleAsync();
        faults.AddRange(await page.FaultsInEveryLayoutAsync("freeze-warning"));
        await olga.GoAsync(page.GetByRole(AriaRole.Link, new() { Name = "Lift…" }));
        await Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Another freeze still applies" })).ToBeVisibleAsync();
        faults.AddRange(await page.FaultsInEveryLayoutAsync("freeze-overlap"));
        await olga.GoAsync(olga.Button("Lift freeze"));

        await page.GetByRole(AriaRole.Link, new() { Name = "Lift once" }).ClickAsync();
        await Expect(page.GetByText("This lifts only the occurrence from")).ToBeVisibleAsync();
        faults.AddRange(await page.FaultsInEveryLayoutAsync("schedule-lift"));
        await olga.Button("Lift freeze").ClickAsync();
        await Expect(page.Locator("tbody tr")).ToContainTextAsync("Planned");
        await Expect(page.Locator("#freeze-banner")).ToHaveCountAsync(0);

        await olga.OpenAsync(schedule + "/remove");
        await olga.Button("Remove schedule").ClickAsync();
        await Expect(page.GetByText("Nothing is frozen")).ToBeVisibleAsync();
        faults.ShouldBeEmpty();
    }
}
