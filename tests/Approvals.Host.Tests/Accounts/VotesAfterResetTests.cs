using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
public sealed class VotesAfterResetTests
{
    private const string Bob = "bob@example.com";

    private readonly Mailbox mailbox = new();

    public static TheoryData<string> Databases => Providers;

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Under_redeemCauses_an_operators_link_takes_the_vote_until_the_user_resets_by_email(string provider)
    {
        await using var site = await StartAsync(provider, mailbox);
        (await site.JoinAsync(Bob, groups: ["ops"])).Dispose();
        var byName = await AskUnderPolicyAsync(site, "named", $"user:{Bob}");
        var byGroup = await AskUnderPolicyAsync(site, "group", "group:ops");
        var ordinary = await site.AskAsync("group:ops");

        using var bob = await site.JoinAsync(Bob);
        (await InboxAsync()).ShouldBe([ordinary]);
        (await bob.CallAsync(HttpMethod.Post, byName + "/approve")).Status.ShouldBe(403);
        (await bob.CallAsync(HttpMethod.Post, byGroup + "/delegate", new { to = "user:carl" })).Status.ShouldBe(403);
        await Eventually.Async(async () => await NotificationsAsync($"user:{Bob}") == 1 && await NotificationsAsync("An approver") == 1);
        (await bob.CallAsync(HttpMethod.Post, ordinary + "/delegate", new { to = "user:carl" })).Status.ShouldBe(200);
        (await bob.GetAsync(ordinary["/api".Length..])).Text.ShouldContain("after a password reset by op");

        using var phone = site.Host.Visitor();
        await ForgotAsync(phone, Bob);
        (await SubmitAsync(phone, await mailbox.NextLinkAsync(), ("password", Password))).Status.ShouldBe(303);
        var vote = await phone.CallAsync(HttpMethod.Post, byName + "/approve");
        vote.Status.ShouldBe(200);
        vote.Text.ShouldNotContain("resetBy");

        (await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name = Bob, send = true })).Status.ShouldBe(201);
        (await SubmitAsync(bob, await mailbox.NextLinkAsync(), ("password", Password))).Status.ShouldBe(303);
        (await InboxAsync()).ShouldBe([byGroup]);
        (await bob.CallAsync(HttpMethod.Post, byGroup + "/approve")).Text.ShouldNotContain("resetBy");
        (await InboxAsync()).ShouldBeEmpty();

        async Task<IEnumerable<string>> InboxAsync() => (await bob.GetAsync("/api/approvals/pending?mine=true")).Json
            .GetProperty("items").EnumerateArray().Select(item => $"/api/approvals/{item.GetProperty("id")}");

        async Task<long> NotificationsAsync(string approver) => (long)(await site.SqlAsync($"""
            SELECT count(*) FROM approval_notifications
            WHERE channel = 'in-app' AND recipient = 'user:op@example.com' AND note LIKE '{approver} cannot vote%'
            """))!;
    }

    [Fact]
    public async Task Named_approver_who_lost_the_vote_is_not_asked_again_and_the_requester_learns_why()
    {
        await using var site = await StartAsync("sqlite", mailbox);
        (await site.JoinAsync(Bob)).Dispose();
        var approval = await AskUnderPolicyAsync(site, "named", $"user:{Bob}", "user:carl@example.com");
        await Eventually.Async(async () => await CountAsync($"recipient = 'user:{Bob}' AND channel = 'email' AND status = 'sent'") == 1);

        (await site.JoinAsync(Bob)).Dispose();
        await Eventually.Async(() => mailbox.Notifications.Any(mail => mail.Text.Contains("reset their password")));
        var notification = mailbox.Notifications.Single(mail => mail.Text.Contains("reset their password"));
        notification.Subject.ShouldBe("An approver can no longer vote: Deploy");
        (notification.Text + notification.Html).ShouldNotContain("could not be delivered");
        (notification.Text + notification.Html).ShouldNotContain("notification failed");

        (await site.CallAsync(Operator, HttpMethod.Post, approval + "/remind")).Status.ShouldBe(202);
        await Eventually.Async(async () => await CountAsync("recipient = 'user:carl@example.com' AND event = 'reminder'") == 2);
        (await CountAsync($"recipient = 'user:{Bob}' AND event = 'reminder'")).ShouldBe(0);

        // A message that was planned before the reset is checked again when it is sent.
        var earlier = await site.SqlAsync($"SELECT id FROM approval_notifications WHERE recipient = 'user:{Bob}' AND channel = 'email'");
        (await site.CallAsync(Operator, HttpMethod.Post, $"/api/deliveries/{earlier}/retry")).Status.ShouldBe(200);
        await Eventually.Async(async () => await CountAsync($"recipient = 'user:{Bob}' AND status = 'dropped'") == 1);
        mailbox.Notifications.Count(mail => mail.To == Bob).ShouldBe(1);

        async Task<long> CountAsync(string condition) =>
            (long)(await site.SqlAsync($"SELECT count(*) FROM approval_notifications WHERE {condition}"))!;
    }

    private static async Task<string> AskUnderPolicyAsync(LocalSite site, string policy, params string[] approvers)
    {
        var document = new { approvers, redeemCauses = (string[])["votes"] };
        (await site.CallAsync(Operator, HttpMethod.Put, $"/api/policies/{policy}", document)).Status.ShouldBe(201);
        var created = await site.CallAsync(Operator, HttpMethod.Post, "/api/approvals", new { title = "Deploy", policy });
        return $"/api/approvals/{created.Json.GetProperty("id")}";
    }
}
