using System.Collections.Concurrent;
using System.Diagnostics;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Latency;

/// <summary>A signed-in person who votes at a steady rate, each time on another approval.</summary>
internal sealed class SteadyVotes(HttpClient node)
{
    private const int PerSecond = 200;
    private const int PerRound = 150;

    private static readonly Person Ci = Person.Of("ci@example.com", "requester");
    private static readonly Person Ann = Person.Of("ann@example.com", "approver");

    private readonly ConcurrentQueue<string> pending = new();

    /// <summary>Creates the approvals for so many rounds.</summary>
    public Task PrepareAsync(int rounds) => Parallel.ForEachAsync(
        Enumerable.Range(0, rounds * PerRound), new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (_, cancellationToken) =>
        {
            var created = await Ci.PostAsync(node, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:" + Ann.Name } }, cancellationToken: cancellationToken);
            created.Status.ShouldBe(201);
            pending.Enqueue(created.Text("id"));
        });

    /// <summary>Votes without waiting for earlier answers, and returns within which time 99 percent were answered.</summary>
    public async Task<TimeSpan> VoteAsync()
    {
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(1));
        var watch = Stopwatch.StartNew();
        var votes = new List<Task<TimeSpan>>();
        while (votes.Count < PerRound)
        {
            while (votes.Count < PerRound && votes.Count <= watch.Elapsed.TotalSeconds * PerSecond)
                votes.Add(VoteOnceAsync());
            await tick.WaitForNextTickAsync();
        }

        var waits = await Task.WhenAll(votes);
        return waits.Order().ElementAt((int)(0.99 * (PerRound - 1)));
    }

    private async Task<TimeSpan> VoteOnceAsync()
    {
        pending.TryDequeue(out var id).ShouldBeTrue("too few approvals were prepared");
        var began = Stopwatch.GetTimestamp();
        var vote = await Ann.PostAsync(node, $"/api/approvals/{id}/approve");
        vote.Status.ShouldBe(200);
        return Stopwatch.GetElapsedTime(began);
    }
}
