using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deliveries;

[Trait("Tier", "CI")]
public sealed class RetryAllTests
{
    private const string Retry = "/deliveries/retry?channel=email";

    [Fact]
    public async Task Forty_failed_emails_are_sent_again_once_and_other_channels_are_left_alone()
    {
        var mailbox = new Mailbox();
        await using var site = await LocalSite.StartAsync("sqlite", mailbox);
        using var root = await site.JoinAsync("root@example.com", ["operator"]);
        await site.AskAsync([.. Enumerable.Range(0, 40).Select(number => $"user:p{number}@example.com")]);
        await Eventually.Async(async () => await CountAsync("channel = 'email' AND status = 'sent'") == 40);
        await Eventually.Async(async () => await CountAsync("status = 'pending'") == 0);
        await site.SqlAsync("UPDATE approval_notifications SET status = 'failed'");
        var others = await CountAsync("channel <> 'email'");
        var page = await root.GetAsync("/deliveries?channel=email&limit=10");

        var first = await LocalSite.FollowAsync(root, await root.SubmitAsync(page, Retry));
        var second = await LocalSite.FollowAsync(root, await root.SubmitAsync(page, Retry));

        first.VisibleText().ShouldContain("40 deliveries were queued again");
        second.VisibleText().ShouldContain("No failed deliveries were left to retry");
        await Eventually.Async(async () => await CountAsync("channel = 'email' AND status = 'sent'") == 40);
        mailbox.Notifications.Count.ShouldBe(80);
        others.ShouldBePositive();
        (await CountAsync("status = 'failed'")).ShouldBe(others);
        (await root.TextAsync("/audit?type=delivery")).ShouldContain("Retried 40 deliveries (Email)");
        (await site.SqlAsync("SELECT count(*) FROM admin_log WHERE type = 'delivery.retried'")).ShouldBe(1L);

        async Task<long> CountAsync(string condition) =>
            (long)(await site.SqlAsync($"SELECT count(*) FROM approval_notifications WHERE {condition}"))!;
    }
}
