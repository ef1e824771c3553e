using Approvals.Channels.Slack;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Nodes;

/// <summary>Two nodes receive clicks through Socket Mode. Each click counts once, whatever happens to a connection or a node.</summary>
[Trait("Tier", "Release")]
public sealed class SlackSocketTests
{
    private static readonly Person Ci = Person.Of("ci@example.com", "requester", "auditor");

    [Theory]
    [InlineData("users.info", 0)]
    [InlineData("chat.update", 1)]
    public async Task Click_counts_once_after_a_refresh_a_dropped_connection_and_a_kill_before_the_acknowledgement(string killAt, int votesAtKill)
    {
        await using var slack = await FakeSlackSockets.StartAsync();
        await using var site = await NodesOnDatabase.PostgresAsync();
        var (survivor, victim) = (await StartAsync(site, slack, "xapp-1"), await StartAsync(site, slack, "xapp-2"));
        string[] approvers = ["user:ann@example.com", "user:bob@example.com", "user:carl@example.com", "user:dana@example.com"];
        var id = (await Ci.PostAsync(survivor.Client, "/api/approvals", new { title = "Deploy", approvers, requireMinApprovers = 4 })).Body!.Value.GetProperty("id").GetString()!;
        async Task<int> VotesAsync() => (await site.ReadAsync($"SELECT 1 FROM approval_votes WHERE approval_id = '{id}'")).Count;

        // After a disconnect frame, the node opens a new connection and still serves the old one.
        var old = await slack.ConnectionAsync("xapp-1", 1);
        await old.SendAsync(new { type = "disconnect", reason = "warning", debug_info = new { host = "wss-1" } });
        var fresh = await slack.ConnectionAsync("xapp-1", 2);
        await old.DeliverAsync("e1", Click("Uann", id));
        await slack.AcknowledgementAsync("e1");
        (await VotesAsync()).ShouldBe(1, "the vote is committed before the acknowledgement");

        // A click that is delivered again to another node does not bring back a retracted vote.
        (await Person.Of("ann@example.com", "approver").DeleteAsync(survivor.Client, $"/api/approvals/{id}/vote")).Status.ShouldBe(200);
        var doomed = await slack.ConnectionAsync("xapp-2", 1);
        await doomed.DeliverAsync("e2", Click("Uann", id));
        await slack.AcknowledgementAsync("e2");
        (await VotesAsync()).ShouldBe(0);

        fresh.Drop();
        var reconnected = await slack.ConnectionAsync("xapp-1", 3);
        await reconnected.SendAsync(new { envelope_id = "e3", type = "events_api", payload = new { } });
        await reconnected.DeliverAsync("e4", "not a payload");
        await reconnected.DeliverAsync("e5", EmptyRejection("Ucarl", id));
        await Task.WhenAll(slack.AcknowledgementAsync("e3"), slack.AcknowledgementAsync("e4"));
        (await slack.AcknowledgementAsync("e5")).GetProperty("payload").GetProperty("response_action").GetString().ShouldBe("errors");

        var killed = new TaskCompletionSource();
        slack.BeforeCall = async method =>
        {
            if (method != killAt || killed.Task.IsCompleted)
                return;
            await victim.KillAsync();
            killed.TrySetResult();
        };
        await doomed.DeliverAsync("e6", Click("Ubob", id));
        await killed.Task.WaitAsync(Eventually.DefaultDeadline);
        slack.Acknowledgements.ShouldNotContain(frame => frame.GetProperty("envelope_id").GetString() == "e6");
        (await VotesAsync()).ShouldBe(votesAtKill);
        await reconnected.DeliverAsync("e6", Click("Ubob", id));
        await slack.AcknowledgementAsync("e6");
        await Eventually.Async(async () => await VotesAsync() == 1);
        var audit = await Ci.GetAsync(survivor.Client, $"/api/approvals/{id}/audit");
        audit.Body!.Value.GetProperty("items").EnumerateArray().Count(entry => entry.GetProperty("type").GetString() == "vote-cast").ShouldBe(2, audit.Body.ToString());
        (await survivor.StopAsync()).ShouldBe(0);
    }

    /// <summary>The time limits are raised, so that a slow machine does not acknowledge before the vote.</summary>
    private static Task<HostProcess> StartAsync(NodesOnDatabase site, FakeSlackSockets slack, string appToken) => site.StartNodeAsync(
        ("Channels__Default", "in-app"),
        ("Channels__Slack__BotToken", "xoxb-1"), ("Channels__Slack__AppToken", appToken), ("Channels__Slack__BaseUrl", slack.Url),
        ("Testing__TimeLimitFactor", "10"), ("Cluster__NodeTimeout", "5s"));

    /// <summary>A click on Approve in the dialog.</summary>
    private static object Click(string user, string id) => new
    {
        type = "view_submission",
        user = new { id = user },
        trigger_id = "trigger-" + user,
        view = new { id = "V1", callback_id = "approve", private_metadata = $"{id}.1/{new SlackReference("C1", "1.000001")}" },
    };

    private static object EmptyRejection(string user, string id) => new
    {
        type = "view_submission",
        user = new { id = user },
        view = new { id = "V1", callback_id = "reject", private_metadata = new SlackQuestion(Guid.Parse(id), 1, new SlackReference("C1", "1.000001")).ToMetadata() },
    };
}
