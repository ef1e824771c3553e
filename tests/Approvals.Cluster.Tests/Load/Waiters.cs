using System.Collections.Concurrent;
using Approvals.Cluster.Tests.History;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Load;

/// <summary>Clients that wait for decisions with long polling, each until it has the outcome.</summary>
internal sealed class Waiters(Recorder recorder, Func<Endpoint> chooseEndpoint)
{
    private const int MostAtOnce = 40;

    private readonly ConcurrentDictionary<Guid, (KnownApproval Known, Task<bool> Told)> waiting = new();
    private readonly CancellationTokenSource over = new();
    private int told;

    public int NotifiedCount => Volatile.Read(ref told);

    public void Start(KnownApproval known)
    {
        if (waiting.Count(entry => !entry.Value.Told.IsCompleted) < MostAtOnce)
            waiting.TryAdd(known.Id, (known, Task.Run(() => WaitAsync(known))));
    }

    /// <summary>Ends the run: waits until every waiter of a decided approval has the outcome, and then stops the others.</summary>
    public async Task FinishAsync(TimeSpan limit)
    {
        var reader = new RecordingClient(recorder, chooseEndpoint, Random.Shared);
        var open = waiting.Values.Where(waiter => !waiter.Told.IsCompleted).ToList();
        var decided = new List<Task<bool>>();
        foreach (var (known, task) in open)
        {
            var seen = await reader.RepeatUntilAnsweredAsync(ReadOf(known), CancellationToken.None);
            if (seen.Seen != "pending")
                decided.Add(task);
        }

        await Eventually.Async(() => decided.TrueForAll(task => task.IsCompleted), limit, "somebody still waits for an outcome that is there");
        await over.CancelAsync();
        await Task.WhenAll(waiting.Values.Select(waiter => waiter.Told));
    }

    private static RecordedRequest ReadOf(KnownApproval known) => new RecordedRequest(Verb.Read, known.Requester, HttpMethod.Get, $"/api/approvals/{known.Id:D}") { Approval = known.Id };

    private async Task<bool> WaitAsync(KnownApproval known)
    {
        var client = new RecordingClient(recorder, chooseEndpoint, Random.Shared);
        var waiter = recorder.Invoke(Verb.Await, "user:" + known.Requester.Name, 0, known.Id);
        var poll = new RecordedRequest(Verb.Poll, known.Requester, HttpMethod.Get, $"/api/approvals/{known.Id:D}/decision?wait=10")
        {
            Approval = known.Id,
            Patience = TimeSpan.FromSeconds(14),
        };
        Operation? pending = null;
        while (!over.IsCancellationRequested)
        {
            var seen = await client.RepeatUntilAnsweredAsync(poll, over.Token);
            if (seen is { End: End.Ok, Seen: not "pending" })
            {
                recorder.Complete(waiter with { End = End.Ok, Version = seen.Version, Seen = seen.Seen });
                Interlocked.Increment(ref told);
                return true;
            }

            if (seen.End == End.Fail)
            {
                recorder.Complete(waiter with { End = End.Fail, Status = seen.Status, Code = seen.Code });
                return false;
            }

            pending = seen.End == End.Ok ? seen : pending;
            // The pause prevents a busy loop, because a draining node returns "pending" at once.
            await client.PauseAsync(50, over.Token);
        }

        // The run ended while the approval was pending, which is a valid answer. A waiter without any answer reads the approval now, because the
        // history needs the version that it saw.
        var last = pending ?? await client.RepeatUntilAnsweredAsync(ReadOf(known), CancellationToken.None);
        recorder.Complete(waiter with { End = last.End, Status = last.Status, Code = last.Code, Version = last.Version, Seen = last.Seen });
        return false;
    }
}
