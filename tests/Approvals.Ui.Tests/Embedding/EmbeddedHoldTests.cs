using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Embedding;

/// <summary>Has a dedicated site, because its freeze covers every request.</summary>
[Trait("Tier", "Release")]
public sealed class EmbeddedHoldTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    [Fact]
    public async Task Embedded_card_asks_again_after_its_freeze_was_lifted()
    {
        var freeze = await site.OperateAsync("/api/freezes", new { reason = "Outage" });
        var id = await site.AskAsync(new { title = "Failover", approvers = (string[])["user:pia@example.com"] }, "job@example.com");
        await using var portal = await EmbeddingApplication.StartAsync(site, "pia@example.com");
        await using var pia = await Person.VisitAsync(site, portal);
        await pia.Page.Locator("approval-inbox button[data-open]").ClickAsync();
        var card = pia.Page.Locator("approval-card dialog");
        await card.GetByRole(AriaRole.Button, new() { Name = "Approve", Exact = true }).ClickAsync();

        await site.LiftAsync(freeze.GetProperty("id").GetString()!);
        await card.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();

        await Expect(card.GetByRole(AriaRole.Alert)).ToContainTextAsync("the hold has ended");
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("pending");
        await card.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
        await Expect(pia.Page.Locator("#last")).ToHaveTextAsync($"approve: {id} approved");
    }
}
