using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Walks;

/// <summary>Has a dedicated site, because its freeze covers every request.</summary>
public sealed class IncidentTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    private const string Reason = "Checkout is down";

    private readonly List<string> faults = [];

    [Fact]
    public async Task Operator_freezes_everything_lets_a_hotfix_through_cancels_a_stale_request_and_lifts()
    {
        await site.PutPolicyAsync(
            "production", new { requesters = (string[])["user:ci@example.com"], approvers = (string[])["user:ann@example.com"] });
        await using var olga = await Person.SignInAsync(site, "olga@example.com", roles: "operator", path: "/policies");
        await FreezeAsync(olga);
        using var release = new TerminalJob(site, "production", "Release 42");
        using var stale = new TerminalJob(site, "production", "Release 41");
        using var hotfix = new TerminalJob(site, "production", "Hotfix");
        await Task.WhenAll(release.ShouldPrintAsync(Reason), stale.ShouldPrintAsync(Reason), hotfix.ShouldPrintAsync(Reason));

        await using var ann = await Person.SignInAsync(site, "ann@example.com");
        await Expect(ann.Page.Locator("#freeze-banner")).ToContainTextAsync(Reason);
        await CheckAsync(ann, "the inbox");
        await ApproveAsync(ann, "Release 41", "stays on hold");
        var releasePath = await ApproveAsync(ann, "Release 42", "stays on hold");

        await ExemptAsync(olga, "Hotfix");
        hotfix.Runs.ShouldBe(0);
        await ApproveAsync(ann, "Hotfix", "go ahead");
        (await hotfix.ExitAsync()).ShouldBe(0);

        await ann.OpenAsync(releasePath);
        await olga.GoAsync(Link(olga, "View freeze"));
        await olga.GoAsync(Link(olga, "Lift…"));
        await CancelBeforeLiftAsync(olga, "Release 41");
        (await stale.ExitAsync()).ShouldNotBe(0);
        release.Runs.ShouldBe(0);
        await olga.GoAsync(olga.Button("Lift freeze"));

        (await release.ExitAsync()).ShouldBe(0);
        (hotfix.Runs, stale.Runs, release.Runs).ShouldBe((1, 0, 1));
        await Expect(ann.Page.Locator(".review")).ToHaveAttributeAsync("data-status", "approved");
        await Expect(ann.Page.Locator("#freeze-banner")).ToHaveCountAsync(0);
        faults.Concat(olga.Complaints).Concat(ann.Complaints).ShouldBeEmpty();
    }

    private static ILocator Link(Person person, string name) => person.Page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });

    private static async Task<string> OpenRequestAsync(Person person, string title)
    {
        await person.OpenAsync("/?tab=all");
        var path = "/approvals/" + await person.Card(title).GetAttributeAsync("data-id");
        await person.OpenAsync(path);
        return path;
    }

    private static async Task<string> ApproveAsync(Person approver, string title, string consequence)
    {
        var path = await OpenRequestAsync(approver, title);
        await Expect(approver.Page.Locator(".bar")).ToContainTextAsync(consequence, new() { UseInnerText = true });
        await approver.ApproveAsync();
        await Expect(approver.Page.Locator("[data-result]")).ToContainTextAsync(title);
        return path;
    }

    private static async Task ExemptAsync(Person person, string title)
    {
        await OpenRequestAsync(person, title);
        await Link(person, "Exempt from freeze…").ClickAsync();
        await Expect(person.Consequence).ToContainTextAsync("It still needs its approvals.");
        await person.Page.Locator("#act-reason").FillAsync("Fixes the outage");
        await person.Button("Exempt from freeze").ClickAsync();
        await Expect(person.Page.Locator("[data-result]")).ToContainTextAsync("Request exempted.");
    }

    private async Task FreezeAsync(Person person)
    {
        await person.GoAsync(Link(person, "Start a freeze"));
        await person.Page.GetByLabel("Reason").FillAsync(Reason);
        await CheckAsync(person, "the form");
        await person.GoAsync(person.Button("Start freeze"));
        await CheckAsync(person, "the freezes");
    }

    private async Task CancelBeforeLiftAsync(Person person, string title)
    {
        await Expect(person.Page.Locator("#releases h2")).ToHaveTextAsync("2 requests will be released");
        await CheckAsync(person, "the lift");
        await person.GoAsync(Link(person, title));
        await CheckAsync(person, "a held request");
        await person.MoreActions.ClickAsync();
        await Link(person, "Cancel request…").ClickAsync();
        await person.Button("Cancel request").ClickAsync();
        await Expect(person.Page.Locator(".review")).ToHaveAttributeAsync("data-status", "cancelled");
        await person.GoAsync(person.Page.GetByRole(AriaRole.Link, new() { Name = "Lift freeze" }));
        await Expect(person.Page.Locator("#releases h2")).ToHaveTextAsync("1 request will be released");
    }

    private async Task CheckAsync(Person person, string where)
    {
        faults.AddRange(await person.ViolationsAsync(where));
        faults.AddRange(await person.LayoutFaultsAsync(where));
    }
}
