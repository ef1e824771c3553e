using System.Text.Json;
using Approvals.Channels;
using Approvals.Host.Tests.Restores;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Freezes;

[Trait("Tier", "CI")]
public sealed class FrozenWebhookTests
{
    private static readonly User Root = User.Of("root", ["operator", "requester"]);
    private static readonly User Ann = User.Approver("ann");

    [Theory]
    [InlineData("approved")]
    [InlineData("cancelled")]
    public async Task Decision_waits_for_a_lift_or_a_revocation_and_delays_no_other_event(string status)
    {
        await using var receiver = await WebhookSink.StartAsync();
        await using var service = new Service(
            "sqlite", null, ("Channels:Webhook:Url", receiver.Url), ("Channels:Webhook:SigningSecret", new string('A', 32)),
            ("Channels:Webhook:AllowPrivateNetworks", "true"), ("Channels:Retry:Schedule", "1s,1s,2s,2s,4s,4s,8s,8s,16s,32s,1m"));
        var body = new { title = "Deploy", approvers = (string[])["user:ann"], callback = "default" };
        var approval = await service.CreateAsync(Root, body);
        (await approval.Approve(Ann)).Expect(200);
        var freeze = (await service.PostAsync(Root, "/api/freezes", new { reason = "Incident" })).Expect(201).Json.GetProperty("id");
        await Eventually.Async(async () =>
            (await approval.Get(Root, "/notifications")).Text.Contains(SendResult.Frozen.Reason, StringComparison.Ordinal));
        receiver.Recover();

        var other = await service.CreateAsync(Root, body);
        await receiver.WaitForAsync(other.Id, "approvals.requested");
        receiver.Bodies.ShouldNotContain(text => text.Contains(approval.Id, StringComparison.Ordinal));

        if (status == "approved")
            (await service.SendAsync(Root, HttpMethod.Delete, $"/api/freezes/{freeze}")).Expect(204);
        else
            (await approval.Post(Ann, "/revoke", new { reason = "Wrong build." })).Expect(200);

        await receiver.WaitForAsync(approval.Id, "approvals.decided");
        var decided = receiver.Bodies.Single(text => text.Contains("approvals.decided", StringComparison.Ordinal));
        JsonElement.Parse(decided).GetProperty("data").GetProperty("status").GetString().ShouldBe(status);
    }
}
