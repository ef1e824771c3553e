namespace Approvals.Cluster.Tests.Support;

/// <summary>Approval requests that need one vote, from Ann.</summary>
internal static class Deployments
{
    public static Person Requester { get; } = Person.Of("ci@example.com", "requester");

    public static Person Ann { get; } = Person.Of("ann@example.com", "approver");

    public static string PathOf(Reply created) => "/api/approvals/" + created.Text("id");

    public static async Task<Reply> CreateAsync(HttpClient node, long timeoutMs = 3_600_000, string? concurrency = null, string channel = "in-app")
    {
        var created = await Requester.PostAsync(
            node, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:" + Ann.Name }, timeoutMs, concurrency, notifyChannels = new[] { channel } });
        created.Status.ShouldBe(201);
        return created;
    }

    /// <summary>Creates approvals concurrently. Their deadlines are 20 ms apart.</summary>
    public static Task<Reply[]> CreateManyAsync(HttpClient node, int count, long timeoutMs = 3_600_000) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(i => CreateAsync(node, timeoutMs + (20 * i))));

    public static async Task ApproveAsync(HttpClient node, Reply created)
    {
        var voted = await Ann.PostAsync(node, PathOf(created) + "/approve");
        voted.Status.ShouldBe(200);
        voted.Text("status").ShouldBe("approved");
    }
}
