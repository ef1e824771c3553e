using System.Net.WebSockets;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Changes;

public abstract class StreamTests(SharedServices services)
{
    protected static readonly User Ci = User.Of("ci", ["requester"]);

    /// <summary>Each test has its own approver, because an approver receives every change that concerns it and all tests share the service.</summary>
    protected User Ann { get; } = User.Approver($"ann-{Guid.NewGuid():N}");

    protected Service Node { get; } = services.One;

    /// <summary>Starts a separate service for a test that counts all events or stops the service.</summary>
    protected abstract Task<Service> StartOwnAsync();

    [Fact]
    public async Task Stream_begins_with_its_position_and_sends_only_changes_that_the_caller_may_see()
    {
        await using var node = await StartOwnAsync();
        var (bob, eve) = (User.Approver("bob", "security"), User.Of("eve", ["requester", "approver"]));
        await using var requester = await node.ListenAsync(Ci);
        await using var approver = await node.ListenAsync(bob);
        await using var auditor = await node.ListenAsync(User.Of("audrey", ["auditor"]));
        await using var stranger = await node.ListenAsync(eve);
        foreach (var listener in new[] { requester, approver, auditor, stranger })
            (await listener.PositionAsync()).ShouldBe(0);

        var asked = await node.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:security" } });
        foreach (var listener in new[] { requester, approver, auditor })
            (await listener.NextChangeAsync()).ShouldBe(new StreamedMessage("requested", asked.Id, 1, 1));
        (await asked.Approve(bob)).Expect(200);
        foreach (var listener in new[] { requester, approver, auditor })
            (await listener.NextChangeAsync()).ShouldBe(new StreamedMessage("decided", asked.Id, 3, 3));

        // The stranger receives its own approval next, so it did not receive the other one.
        var own = await node.CreateAsync(eve, new { title = "Mine", approvers = new[] { "user:ann" } });
        (await stranger.NextChangeAsync()).Id.ShouldBe(own.Id);
    }

    [Fact]
    public async Task Stream_resumed_with_a_position_sends_the_later_changes()
    {
        var first = await Node.CreateAsync(Ci, new { title = "One", approvers = new[] { "user:" + Ann.Name } });
        long position;
        await using (var before = await Node.ListenAsync(Ann))
        {
            position = await before.PositionAsync();
            await before.CloseAsync();
        }

        (await first.Approve(Ann)).Expect(200);
        var second = await Node.CreateAsync(Ci, new { title = "Two", approvers = new[] { "user:" + Ann.Name } });
        await using var after = await Node.ListenAsync(Ann, $"?since={position}");
        await after.PositionAsync();
        var told = new[] { await after.NextChangeAsync(), await after.NextChangeAsync() };
        told.Select(message => (message.Id, message.Version)).ShouldBe([(first.Id, 3), (second.Id, 1)], ignoreOrder: true);
        told[0].Position.ShouldBe(position, "only the last of what was sent together may carry a new position");
        told[1].Position.ShouldBeGreaterThanOrEqualTo(position);
    }

    [Fact]
    public async Task Stream_resumed_with_an_unknown_position_sends_a_reset()
    {
        await using var listener = await Node.ListenAsync(Ann, "?since=987654321");
        await listener.PositionAsync();
        (await listener.NextAsync())!.Value.GetProperty("type").GetString().ShouldBe("reset");
        var asked = await Node.CreateAsync(Ci, new { title = "On", approvers = new[] { "user:" + Ann.Name } });
        (await listener.NextChangeAsync()).Id.ShouldBe(asked.Id);
    }

    [Fact]
    public async Task Stream_is_refused_for_other_origins_missing_credentials_and_invalid_positions()
    {
        (await Should.ThrowAsync<InvalidOperationException>(Node.ListenAsync(Ann, origin: "https://evil.example"))).Message.ShouldContain("403");
        (await Should.ThrowAsync<InvalidOperationException>(Node.ListenAsync(null))).Message.ShouldContain("401");
        (await Should.ThrowAsync<InvalidOperationException>(Node.ListenAsync(Ann, "?since=-1"))).Message.ShouldContain("400");
        (await Should.ThrowAsync<InvalidOperationException>(Node.ListenAsync(Ann, "?since=last"))).Message.ShouldContain("400");
        (await Node.GetAsync(Ann, "/api/stream")).ExpectProblem(400, "invalid-request");
        await using var own = await Node.ListenAsync(Ann, origin: "http://localhost");
        await own.PositionAsync();
    }

    [Fact]
    public async Task Stream_signals_a_new_in_app_notification_after_it_is_stored()
    {
        var group = $"security-{Guid.NewGuid():N}";
        var bob = User.Approver($"bob-{Guid.NewGuid():N}", group);
        await using var listener = await Node.ListenAsync(bob);
        await listener.PositionAsync();
        await Node.CreateAsync(Ci, new { title = "For a group", approvers = new[] { "user:ann", "group:" + group } });
        await listener.WaitForNotificationAsync();
        await ExpectUnreadAsync(Node, bob, 1);
    }

    protected static async Task ExpectUnreadAsync(Service node, User user, int count) =>
        (await node.GetAsync(user, "/api/notifications/count")).Expect(200).Json.GetProperty("unread").GetInt32().ShouldBe(count);

    [Fact]
    public async Task Stream_is_closed_when_the_node_drains_and_new_streams_are_refused()
    {
        await using var node = await StartOwnAsync();
        await using var listener = await node.ListenAsync(Ann);
        await listener.PositionAsync();
        (await node.PostAsync(User.Of("root", ["operator"]), "/api/cluster/drain")).Expect(202);
        while (await listener.NextAsync() is not null)
        {
            // Reads until the service closes the stream.
        }

        listener.Closed.ShouldBe(WebSocketCloseStatus.EndpointUnavailable);
        (await Should.ThrowAsync<InvalidOperationException>(node.ListenAsync(Ann))).Message.ShouldContain("503");
    }
}
