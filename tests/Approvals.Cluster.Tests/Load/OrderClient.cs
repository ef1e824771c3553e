using System.Collections.Concurrent;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.History.Checks;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Load;

/// <summary>Lets the runs of two requesters race in one shared concurrency group, on any node. In each round, one run dies.</summary>
internal sealed class OrderClient(LoadUsers users, RecordingClient client, CancellationToken cancellationToken)
{
    private const string Policy = "ordered";

    private readonly ConcurrentDictionary<Guid, bool> ended = new();
    private int labels;
    private int releases;
    private int deployments;

    public async Task RunAsync()
    {
        try
        {
            await PutPolicyAsync();
            while (true)
                await RunRoundAsync();
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The run has ended.
        }
    }

    private async Task RunRoundAsync()
    {
        await Task.WhenAll((await ApprovedAsync(4)).Select(DeployAsync));

        var later = await ApprovedAsync(3);
        var (old, dying, next) = (later[0], later[1], later[2]);
        if (await StartAsync(dying))
            await AskAgainTooLateAsync(old);
        ended[dying.Id] = true;
        await Task.WhenAll(DeployAsync(old), DeployAsync(next));
    }

    private async Task DeployAsync(Deployment deployment)
    {
        for (var attempt = 0; attempt <= deployment.Failures; attempt++)
        {
            await client.PauseAsync(100, cancellationToken);
            if (!await StartAsync(deployment))
                break;
            await client.PauseAsync(300, cancellationToken);
            var (outcome, message) = attempt < deployment.Failures ? ("failed", $"Failure {attempt + 1}") : ("succeeded", "Done");
            await SendAsync(On(Verb.ReportResult, deployment, "result") with { Argument = message, Body = new { outcome, message } });
        }

        ended[deployment.Id] = true;
    }

    /// <returns>False if the run must not start.</returns>
    private async Task<bool> StartAsync(Deployment deployment)
    {
        var request = On(Verb.Start, deployment, "start?wait=1");
        // Each replay keeps its new key, as another process would.
        request = deployment.Replays
            ? request with { Argument = StartCheck.Replay, Body = new { reportsResult = true, claim = false } }
            : request with { Key = $"run-{deployment.Id:N}", Body = new { reportsResult = true } };
        while (true)
        {
            var start = await SendAsync(request);
            if (start.Running is not { } running)
                return start.End == End.Ok;
            if (!ended.ContainsKey(running))
                continue;
            // Every second release goes through the dead run's own request.
            var isOwn = Interlocked.Increment(ref releases) % 2 == 0;
            var release = On(Verb.ReleaseRun, isOwn ? new Deployment(running, users.Operator) : deployment, "release");
            await SendAsync(release with { Argument = running.ToString(), Body = new { running, reason = "It has ended" } });
        }
    }

    /// <summary>Each request is approved before the next is created, because that would cancel it.</summary>
    private async Task<List<Deployment>> ApprovedAsync(int count)
    {
        var approved = new List<Deployment>();
        while (approved.Count < count)
        {
            var requester = users.Requesters[approved.Count % 2];
            // None of these requests has started, so each requester may continue its previous one.
            var create = await SendAsync(CreationOf(requester, approved.FindLast(earlier => earlier.By == requester)));
            var id = create.Approval ?? throw new InvalidOperationException($"{create} was refused with {create.Code}.");
            await SendAsync(On(Verb.Approve, new Deployment(id, users.Team(0)[0]), "approve"));
            approved.Add(NextDeployment(id, requester));
        }

        return approved;
    }

    private Deployment NextDeployment(Guid id, Person requester)
    {
        var number = ++deployments;
        return new Deployment(id, requester) { Failures = number % 3, Replays = number % 2 == 0 };
    }

    private async Task AskAgainTooLateAsync(Deployment superseded)
    {
        var create = await SendAsync(CreationOf(superseded.By, superseded) with { Approval = superseded.Id });
        create.Code.ShouldBe("superseded", $"{create} continued {superseded.Id} after a newer run had started.");
    }

    private RecordedRequest CreationOf(Person requester, Deployment? continued)
    {
        var label = NewLabel();
        var context = new { label, policy = Policy, order = Policy };
        var query = continued is null ? "" : $"?continues={continued.Id:D}";
        return new RecordedRequest(Verb.Create, requester, HttpMethod.Post, "/api/approvals" + query)
        {
            Key = label,
            Argument = label,
            Body = new { title = "Load " + label, policy = Policy, concurrency = Policy, context },
        };
    }

    private Task<Operation> PutPolicyAsync() =>
        SendAsync(new RecordedRequest(Verb.PutPolicy, users.Operator, HttpMethod.Put, "/api/policies/" + Policy)
        {
            Argument = Policy,
            Body = new
            {
                description = Policy,
                stages = new[] { new { name = "review", rules = new[] { new { from = new[] { users.GroupOf(0) }, min = 1 } } } },
                shareConcurrency = true,
                timeoutMs = 3_600_000,
                timeoutAction = "reject",
            },
        });

    private async Task<Operation> SendAsync(RecordedRequest request)
    {
        var operation = await client.RepeatUntilAnsweredAsync(request, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return operation;
    }

    private RecordedRequest On(Verb verb, Deployment deployment, string route) =>
        new(verb, deployment.By, HttpMethod.Post, $"/api/approvals/{deployment.Id:D}/{route}")
        {
            Approval = deployment.Id,
            Key = NewLabel(),
        };

    private string NewLabel() => $"{Policy}-{Interlocked.Increment(ref labels)}";

    private sealed record Deployment(Guid Id, Person By)
    {
        /// <summary>How many attempts fail before one succeeds.</summary>
        public int Failures { get; init; }

        /// <summary>True if it starts without a claim.</summary>
        public bool Replays { get; init; }
    }
}
