using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>Kills the node (kill -9) at each step of a delivery.</summary>
[Trait("Tier", "Release")]
public sealed class DeliveryKillTests(ITestOutputHelper output)
{
    private static readonly Person Requester = Person.Of("ci@company.com", "requester");

    [Fact]
    public Task Delivery_arrives_at_least_once_after_a_kill_and_repetitions_have_the_same_id() => KillAsync("postgres");

    /// <summary>The steps are the same on both databases, and SQLite adds no other process that could lose a commit.</summary>
    [Fact]
    public Task Delivery_arrives_at_least_once_after_a_kill_with_SQLite() => KillAsync("sqlite");

    private async Task KillAsync(string provider)
    {
        await using var receiver = await Receiver.StartAsync();
        await using var site = await NodesOnDatabase.OnAsync(provider);
        var node = await site.StartNodeAsync(
            ("Channels__Webhook__Url", receiver.Address + "hook"), ("Channels__Webhook__AllowPrivateNetworks", "true"),
            ("Channels__Retry__Schedule", "200ms,200ms,200ms,200ms,200ms,200ms,200ms,200ms,200ms,200ms,200ms,200ms"),
            ("Channels__Delivery__SendTimeout", "1s"), ("Channels__Delivery__Lease", "2s"),
            // A node that starts after a kill waits this long for the one that was killed.
            ("Cluster__HeartbeatInterval", "500ms"), ("Cluster__NodeTimeout", "2s"));
        var created = new HashSet<string>(StringComparer.Ordinal);

        // At the first kill, the receiver has messages that it has not answered, and of the last approval perhaps only the outbox message is stored.
        var killed = new TaskCompletionSource();
        receiver.BeforeAnswer = _ => killed.Task;
        await Eventually.Async(
            async () =>
            {
                created.Add((await CreateAsync(node)).ShouldNotBeNull());
                return created.Count >= 20 && !receiver.Messages.IsEmpty;
            },
            because: "nothing was sent");
        await node.KillAsync();
        var unanswered = receiver.Messages.Select(message => message.Message).ToHashSet(StringComparer.Ordinal);
        receiver.BeforeAnswer = _ => Task.CompletedTask;
        killed.SetResult();
        await node.StartAsync();

        // At the second kill, the receiver has just answered, and the outcome is perhaps not stored.
        var kill = new Lazy<Task>(node.KillAsync);
        receiver.AfterAnswer = _ => kill.Value;
        await Eventually.Async(
            async () =>
            {
                if (await CreateAsync(node) is { } id)
                    created.Add(id);
                return kill.IsValueCreated;
            },
            because: "nothing was answered");
        await kill.Value;
        await node.StartAsync();

        await Eventually.Async(
            () =>
            {
                var arrivals = receiver.Messages.CountBy(message => message.Message, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
                return created.IsSubsetOf(receiver.Messages.Select(message => message.Approval)) && unanswered.All(message => arrivals[message] > 1);
            },
            TimeSpan.FromSeconds(60),
            "not every notification arrived, or one whose answer the kill prevented did not come again");
        output.WriteLine($"{created.Count} notifications, {unanswered.Count} of them without an answer at the first kill, {receiver.Messages.Count} arrivals");
        receiver.Messages.GroupBy(message => message.Approval, StringComparer.Ordinal)
            .ShouldAllBe(same => same.Select(message => message.Message).Distinct(StringComparer.Ordinal).Count() == 1);
    }

    /// <summary>Returns the id of the approval, or null if the node died during the request.</summary>
    private static async Task<string?> CreateAsync(HostProcess node)
    {
        try
        {
            var reply = await Requester.PostAsync(node.Client, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:ann@company.com" }, notifyChannels = new[] { "webhook" } });
            return reply.Status == 201 ? reply.Text("id") : null;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }
}
