using System.IO.Compression;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Layout;

/// <summary>Each role does its whole job through the pages, by keyboard alone.</summary>
[Trait("Tier", "Release")]
public sealed class RoleTests : IAsyncLifetime
{
    /// <summary>Each test has its own server, because the operator sees the failed deliveries of all requests.</summary>
    private readonly RoleTestSite site = new();

    private static readonly string[] InApp = ["in-app"];

    public Task InitializeAsync() => site.InitializeAsync();

    public Task DisposeAsync() => site.DisposeAsync();

    [Fact]
    public async Task Requester_creates_follows_cancels_and_repeats_a_request()
    {
        await site.PutPolicyAsync("database-access", new
        {
            stages = new[] { new { name = "Manager", rules = new[] { new { from = new[] { "user:bob@example.com" } } } }, new { name = "Security", rules = new[] { new { from = new[] { "group:security" } } } } },
            form = new object[] { new { name = "database", label = "Database", type = "choice", choices = new[] { "orders", "payments" }, required = true }, new { name = "hours", label = "Hours", type = "number" } },
            notifyChannels = InApp,
        });
        await site.PutPolicyAsync("other", new { notifyChannels = InApp });
        await using var rita = await Person.SignInAsync(site, "rita@example.com", roles: "requester");
        await Expect(rita.Page.Locator("h1")).ToHaveTextAsync("My requests");

        await rita.GoAsync(rita.Link("New request"));
        await rita.GoAsync(rita.Link("database-access"));
        await rita.TypeAsync(rita.Page.GetByLabel("Title"), "Read the payments database");
        await rita.ChooseAsync(rita.Page.GetByLabel("Database"), "pay");
        await rita.TypeAsync(rita.Page.GetByLabel("Hours"), "4");
        await rita.GoAsync(rita.Button("Review request"));
        await Expect(rita.Page.Locator(".preview")).ToContainTextAsync("bob@example.com");
        (await rita.ViolationsAsync("the preview")).ShouldBeEmpty();
        await rita.GoAsync(rita.Button("Submit request"));
        await Expect(rita.Page.Locator("#decision")).ToContainTextAsync("Your request is waiting for approval.");
        var id = new Uri(rita.Page.Url).Segments[^1];
        (await site.ReadAsync(id)).GetProperty("context").GetRawText().ShouldBe("""{"database":"payments","hours":4}""");

        var backToList = rita.Page.Locator("[data-origin]");
        await rita.GoAsync(backToList);
        await rita.WaitForStreamAsync();
        await site.ApproveAsync(id, "bob@example.com");
        await Expect(rita.Page.Locator(".stepper li")).ToHaveTextAsync(["Manager: approved by bob", "Waiting for security"]);
        await Expect(rita.Page.Locator(".step-open").GetByRole(AriaRole.Img, new() { Name = "group" })).ToBeVisibleAsync();
        (await rita.ViolationsAsync("my requests")).ShouldBeEmpty();
        var menu = rita.Page.GetByLabel("Actions for Read the payments database");
        await rita.PressOnAsync(menu);
        await rita.GoAsync(rita.Button("Remind approvers"));
        await Expect(rita.Page.Locator("main")).ToContainTextAsync("Reminder sent");
        await rita.GoAsync(backToList);
        await rita.PressOnAsync(menu);
        await rita.GoAsync(rita.Link("Cancel request"));
        await rita.PressOnAsync(rita.Button("Cancel request"));
        await rita.GoAsync(rita.Link("Request again"));
        await Expect(rita.Page.GetByLabel("Title")).ToHaveValueAsync("Read the payments database");
        await Expect(rita.Page.GetByLabel("Database")).ToHaveValueAsync("payments");
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("cancelled");
        rita.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Approver_finds_discusses_and_approves_a_request()
    {
        string[] approvers = ["user:abby@example.com"];
        await site.AskAsync(new { title = "Rotate the certificates", approvers, notifyChannels = InApp });
        var id = await site.AskAsync(new { title = "Refund an order", approvers, notifyChannels = InApp, link = "https://shop.example.com/orders/7", priority = "high" }, "quentin@example.com");
        await using var abby = await Person.SignInAsync(site, "abby@example.com", roles: "approver");
        await Expect(abby.Page).ToHaveTitleAsync(new System.Text.RegularExpressions.Regex(@"^\(2\) ", System.Text.RegularExpressions.RegexOptions.None, TimeSpan.FromSeconds(60)));

        await abby.TypeAsync(abby.Page.Locator("input[name=q]"), "quentin\n");
        await Expect(abby.Page.Locator("[data-list] [data-title]")).ToHaveTextAsync(["Refund an order"]);
        await abby.PressOnAsync(abby.Card("Refund an order").GetByRole(AriaRole.Link));
        await Expect(abby.Link("shop.example.com")).ToBeVisibleAsync();
        await Expect(abby.Page.Locator("#comment-text")).ToBeHiddenAsync();
        await abby.PressOnAsync(abby.Page.GetByLabel("Comment without voting"), "Space");
        await abby.TypeAsync(abby.Page.Locator("#comment-text"), "Checked the **invoice**.");
        await abby.Page.Keyboard.PressAsync("Control+Enter");
        await Expect(abby.Page.Locator("blockquote strong")).ToHaveTextAsync("invoice");
        (await abby.ViolationsAsync("the request")).ShouldBeEmpty();
        await abby.PressOnAsync(abby.Button("Approve"));
        await abby.PressOnAsync(abby.Button("Confirm"));

        await Expect(abby.Page.Locator("#waiting [data-waiting]")).ToHaveTextAsync("1");
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("approved");
        abby.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Operator_writes_a_policy_binds_a_key_retries_a_delivery_and_stops_an_agent()
    {
        await site.AskAsAgentAsync("night-bot", "user:owen@example.com", [new { title = "Drop a table", approvers = new[] { "group:nobody" }, notifyChannels = new[] { "email" } }]);
        await using var owen = await Person.SignInAsync(site, "owen@example.com", roles: "operator");

        await owen.GoAsync(owen.Link("Policies"));
        await owen.GoAsync(owen.Link("New policy"));
        await owen.TypeAsync(owen.Page.Locator("#name"), "releases");
        await owen.TypeAsync(owen.Page.Locator("#requesters-entry"), "releaser@example.com");
        await owen.TypeAsync(owen.Page.GetByRole(AriaRole.Combobox, new() { Name = "Approvers" }), "ann@example.com\nbob@example.com");
        await owen.GoAsync(owen.Button("Review changes"));
        await owen.GoAsync(owen.Button("Save policy"));
        await owen.GoAsync(owen.Link("Edit policy"));
        await owen.TypeAsync(owen.Page.GetByLabel("Required approvals"), "2");
        await owen.GoAsync(owen.Button("Review changes"));
        await Expect(owen.Page.Locator(".policy-changes")).ToContainTextAsync("requireMinApprovers");
        (await owen.ViolationsAsync("the review of a policy")).ShouldBeEmpty();
        await owen.GoAsync(owen.Button("Save policy"));
        await Expect(owen.Page.Locator(".policy-stages")).ToHaveTextAsync("Both ann@example.com and bob@example.com");

        await owen.GoAsync(owen.Link("API keys"));
        await owen.GoAsync(owen.Link("New key"));
        await owen.TypeAsync(owen.Page.Locator("#key-name"), "release-ci");
        await owen.ChooseAsync(owen.Page.Locator("#key-policy"), "releases");
        await owen.GoAsync(owen.Button("Create key"));
        await owen.GoAsync(owen.Link("Policies"));
        await Expect(owen.Page.Locator("tbody").GetByTitle("service:release-ci")).ToHaveTextAsync("release-ci");

        await Eventually.Async(
            async () => (await (await owen.Page.APIRequest.GetAsync(owen.Url + "/api/deliveries?status=failed")).TextAsync()).Contains("group:nobody", StringComparison.Ordinal),
            TimeSpan.FromSeconds(60), "the email did not fail");
        await owen.GoAsync(owen.Link("System status"));
        await Expect(owen.Page.Locator("main")).ToContainTextAsync("group:nobody has no address");
        await owen.GoAsync(owen.Link("View failed deliveries"));
        (await owen.ViolationsAsync("the deliveries")).ShouldBeEmpty();
        await owen.PressOnAsync(owen.Page.GetByLabel("Actions for Email to group:nobody"));
        await owen.GoAsync(owen.Button("Retry Email to group:nobody"));
        await Expect(owen.Page.Locator(".notice.done")).ToContainTextAsync("queued again");

        await owen.GoAsync(owen.Link("API keys"));
        await owen.GoAsync(owen.Link("Agents"));
        await Expect(owen.Link("Drop a table")).ToBeVisibleAsync();
        await owen.PressOnAsync(owen.Page.GetByLabel("Actions for night-bot"));
        await owen.PressOnAsync(owen.Button("Stop agent"));
        await Expect(owen.Page.GetByRole(AriaRole.Dialog, new() { Name = "Stop night-bot?" })).ToBeVisibleAsync();
        (await owen.ViolationsAsync("the agents")).ShouldBeEmpty();
        await owen.GoAsync(owen.Button("Stop permanently"));
        await Expect(owen.Page.Locator(".notice.done")).ToContainTextAsync("The agent was stopped.");
        owen.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Auditor_filters_the_history_and_downloads_a_receipt_and_the_evidence()
    {
        await site.PutPolicyAsync("payouts", new { notifyChannels = InApp });
        var id = await site.AskAsync(new { title = "Pay the supplier", policy = "payouts" });
        await site.ApproveAsync(id, "ann@example.com");
        await site.CancelAsync(await site.AskAsync(new { title = "Pay twice", policy = "payouts" }));
        await site.ApproveAsync(await site.AskAsync(new { title = "Without a policy", approvers = new[] { "user:ann@example.com" }, notifyChannels = InApp }), "ann@example.com");
        await using var aldo = await Person.SignInAsync(site, "aldo@example.com", roles: "auditor");

        await aldo.GoAsync(aldo.Link("Statistics"));
        await aldo.PressOnAsync(aldo.Page.Locator(".date-range > summary"));
        await aldo.GoAsync(aldo.Link("This quarter"));
        (await aldo.ViolationsAsync("the statistics")).ShouldBeEmpty();
        await aldo.GoAsync(aldo.Page.Locator(".tiles a").First);
        await Expect(aldo.Link("Without a policy")).ToBeVisibleAsync();
        await aldo.PressOnAsync(aldo.Page.Locator(".more-filters > summary"));
        await aldo.ChooseAsync(aldo.Page.Locator("select[name=policy]"), "payouts");
        await aldo.ChooseAsync(aldo.Page.Locator("select[name=status]"), "Decided by votes");
        await aldo.PressOnAsync(aldo.Page.Locator("input[name=q]"));
        await Expect(aldo.Page.Locator("tbody tr")).ToHaveCountAsync(1);
        (await aldo.ViolationsAsync("the history")).ShouldBeEmpty();
        await aldo.PressOnAsync(aldo.Page.GetByLabel("Actions for Pay the supplier"));
        var receipt = await aldo.Page.RunAndWaitForDownloadAsync(() => aldo.PressOnAsync(aldo.Link("Download signed decision")));
        (await File.ReadAllTextAsync(await receipt.PathAsync())).Split('.').Length.ShouldBe(3);

        await aldo.GoAsync(aldo.Link("Audit"));
        await aldo.GoAsync(aldo.Link("Evidence and roots"));
        await aldo.PressOnAsync(aldo.Page.Locator(".date-range > summary"));
        await aldo.GoAsync(aldo.Link("Last 7 days"));
        (await aldo.ViolationsAsync("the audit page")).ShouldBeEmpty();
        var evidence = await aldo.Page.RunAndWaitForDownloadAsync(() => aldo.PressOnAsync(aldo.Button("Download evidence")));
        await using var archive = await ZipFile.OpenReadAsync(await evidence.PathAsync());
        using var csv = new StreamReader(await archive.GetEntry("history.csv")!.OpenAsync());
        (await csv.ReadToEndAsync()).ShouldContain(id);
        aldo.Complaints.ShouldBeEmpty();
    }
}
