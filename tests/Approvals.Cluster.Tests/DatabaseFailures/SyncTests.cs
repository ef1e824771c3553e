using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.DatabaseFailures;

/// <summary>Checks the system calls of commits, because kill -9 does not delete the page cache and so cannot prove that data was synced.</summary>
public sealed class SyncTests
{
    private const int Creates = 20;
    private static readonly Person Requester = Person.Of("ci@example.com", "requester");

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Commit_is_synced_to_disk_before_its_acknowledgement(string provider)
    {
        // A server of its own, because every backend of the server is traced.
        await using var server = provider == "sqlite" ? null : await PostgresServer.StartNewAsync();
        await using var site = await NodesOnDatabase.OnAsync(provider, server);
        // The node sends a heartbeat only once an hour, because no other write to the log may come between a sync and its acknowledgement.
        var node = await site.StartNodeAsync(("Cluster__HeartbeatInterval", "1h"), ("Cluster__NodeTimeout", "2h"));
        await CreateAsync(node);
        // For the same reason we wait for what a node writes in the background after its start. On PostgreSQL the first root may come only a minute later.
        foreach (var table in server is null ? ["known_people", "audit_roots"] : (string[])["known_people"])
            await Eventually.Async(async () => (await site.ReadAsync($"SELECT 1 FROM {table}")).Count > 0, because: table + " stays empty");
        int[] traced = server is null ? [node.Id] : [node.Id, server.ProcessId];
        await using var trace = await SystemCallTrace.AttachAsync(Path.Combine(site.Directory, "trace"), traced);
        for (var i = 0; i < Creates; i++)
            await CreateAsync(node);
        var calls = await trace.DetachAsync();
        var log = provider == "sqlite" ? "-wal>" : "pg_wal";
        // The database server writes to the log for itself too, such as the list of running transactions every 15 seconds. Only processes that answer
        // somebody write commits of the node.
        var answering = calls.Where(call => call.Name is "sendto" or "sendmsg").Select(call => call.Thread).ToHashSet();
        var synced = 0;
        var acknowledged = 0;
        var written = false;
        foreach (var call in calls)
        {
            if (call.WritesTo(log) && (server is null || answering.Contains(call.Thread)))
                written = true;
            else if (call.CompletesSyncOf(log))
                (written, synced) = (false, synced + 1);
            else if (call.Sends("HTTP/1.1 201"))
            {
                acknowledged++;
                written.ShouldBeFalse($"acknowledgement {acknowledged} left while the log was written and not synced");
                synced.ShouldBeGreaterThanOrEqualTo(acknowledged, $"acknowledgement {acknowledged} left before its sync");
            }
        }

        acknowledged.ShouldBe(Creates);
    }

    /// <summary>Creates an approval whose only approver is its requester. The requester is not notified, so no delivery follows.</summary>
    private static async Task CreateAsync(HostProcess node) => (await Requester.PostAsync(
        node.Client,
        "/api/approvals",
        new { title = "Sync", approvers = new[] { "user:ci@example.com" }, allowSelfApproval = true, notifyChannels = new[] { "in-app" } })).Status.ShouldBe(201);
}
