using System.Text.Json;
using Approvals.Channels.Tests.Slack;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Tests.Slack;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reporting;

[Trait("Tier", "CI")]
public sealed class ResultDeliveryTests
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@example.com");

    [Fact]
    public async Task Slack_card_shows_each_result_and_only_a_failure_is_a_new_message_and_no_webhook_is_sent()
    {
        await using var slack = await FakeSlack.StartAsync();
        await using var webhooks = await Receiver.StartAsync();
        slack.Add(Ann.Name, "U0ANN");
        slack.Add(Ci.Name, "U0CI");
        await using var service = new Service("sqlite", null,
        [
            .. SlackInteractionTests.Workspace.SettingsFor(slack),
            ("Channels:Webhook:SigningSecret", "whsec_c2VjcmV0LW9mLXRoZS10ZXN0cw=="),
            ("Channels:Webhook:AllowPrivateNetworks", "true"),
            ("Channels:Webhook:Endpoints:deployments:Url", webhooks.Url.ToString()),
        ]);

        foreach (var outcome in new[] { "succeeded", "failed" })
        {
            var approval = await service.CreateAsync(Ci, new
            {
                title = "Deploy",
                approvers = new[] { "user:" + Ann.Name },
                notifyChannels = new[] { "slack" },
                callback = "deployments",
                // Urgent messages are never held for a digest.
                priority = "high",
            });
            await Eventually.Async(() => MessagesAbout(approval).Count == 1 && WebhooksAbout(approval).Count == 1);
            var card = MessagesAbout(approval)[0];
            (await approval.Approve(Ann)).Expect(200);
            await Eventually.Async(() => Shows(card, "Approved by") && WebhooksAbout(approval).Count == 2);

            Shows(card, "No start has been reported.").ShouldBeFalse();
            await StartAsync(approval);
            await Eventually.Async(() => Shows(card, "Started."));

            (await approval.Post(Ci, "/result", new { outcome, message = "<!channel> Three hosts" })).Expect(200);

            await Eventually.Async(() => Shows(card, $"ci@example.com reported that the action {outcome}"));
            // All deliveries of the event are stored together with the update of the card.
            var deliveries = (await approval.Get(Ci, "/notifications")).Json.GetProperty("items").EnumerateArray()
                .Where(delivery => delivery.GetProperty("event").GetString() == "resultReported");
            deliveries.Select(delivery => $"{delivery.GetProperty("channel")} {delivery.GetProperty("recipient")}")
                .ShouldBe(outcome == "failed" ? ["slack user:ann@example.com"] : []);
            if (outcome == "failed")
                await RetryAsync(approval);
            WebhooksAbout(approval).ShouldBe(["approvals.requested.v1", "approvals.decided.v1"]);
        }

        slack.Faults.ShouldBeEmpty();

        async Task RetryAsync(Approval approval)
        {
            await Eventually.Async(() => MessagesAbout(approval).Exists(message => Shows(message, "Failed: Deploy")));
            var messages = MessagesAbout(approval).FindAll(message => Shows(message, "Three hosts"));
            await Eventually.Async(async () => !(await approval.Get(Ci, "/notifications")).Text
                .Contains("\"status\":\"pending\"", StringComparison.Ordinal));

            await StartAsync(approval);
            await Eventually.Async(() => messages.TrueForAll(message => Shows(message, "Started the second attempt.")));
            (await approval.Post(Ci, "/result", new { outcome = "succeeded" })).Expect(200);

            await Eventually.Async(() => messages.TrueForAll(message => Shows(message, "succeeded on the second attempt")));
            MessagesAbout(approval).FindAll(message => Shows(message, "Failed")).ShouldBeEmpty();
        }

        async Task StartAsync(Approval approval)
        {
            var path = $"/api/approvals/{approval.Id}/start";
            (await service.SendAsync(Ci, HttpMethod.Post, path, new { reportsResult = true }, ("Idempotency-Key", "run"))).Expect(200);
        }

        bool Shows(string message, string text) => slack.Messages[message].ToString().Contains(text, StringComparison.Ordinal);

        List<string> MessagesAbout(Approval approval) => [.. slack.Messages.Keys.Where(message => Shows(message, approval.Id))];

        List<string?> WebhooksAbout(Approval approval) =>
        [
            .. webhooks.Calls.Select(call => JsonElement.Parse(call.Body))
                .Where(body => body.GetProperty("subject").GetString() == approval.Id)
                .Select(body => body.GetProperty("type").GetString()),
        ];
    }
}
