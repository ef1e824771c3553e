using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Load;

/// <summary>
/// Freezes a dedicated policy again and again. Votes and starts race each freeze, its end, revocations and each other, on any node.
/// The freezes also invalidate the snapshots with which the requests of all other clients are decided.
/// </summary>
internal sealed class HoldClient(int number, LoadUsers users, RecordingClient client, Random random, CancellationToken cancellationToken)
{
    private const string Audience = "vault";

    private readonly string policy = $"held{number}";
    private readonly Person requester = users.Requesters[0];
    private readonly Person voter = users.Team(0)[0];
    private int labels;

    public async Task RunAsync()
    {
        try
        {
            await PutPolicyAsync();
            for (var round = number; ; round++)
                await RunRoundAsync(hasEndTime: round % 2 == 0);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The run has ended.
        }
    }

    private async Task RunRoundAsync(bool hasEndTime)
    {
        var earlier = await CreateSeveralAsync(3);
        var racing = await CreateSeveralAsync(2);
        var later = await CreateSeveralAsync(5);
        await Task.WhenAll(earlier.Select(ApproveAsync));

        var running = await CreateAsync(null);
        await ApproveAsync(running);
        await CollectAsync(running);
        await RaceStartsAsync();

        var start = StartFreezeAsync(hasEndTime ? Soon() : null);
        var races = Task.WhenAll([.. racing.Select(ApproveAsync), StartAsync(earlier[0])]);
        var freeze = await start;
        // Other nodes can still cache the snapshot from before the freeze.
        var reads = racing.Append(running).Select(ReadAsync);
        await Task.WhenAll([races, .. reads, .. later[..4].Select(ApproveAsync), .. earlier.Append(running).Select(UseAsync)]);
        await Task.WhenAll(ExemptAsync(earlier[1]), ExemptAsync(later[0]), RetractAndApproveAsync(later[1]));
        await client.PauseAsync(2000, cancellationToken);
        await Task.WhenAll(racing.Concat(later).Select(ReadAsync));

        var scheduled = await CreateAsync(Soon());
        await ApproveAsync(scheduled);
        var cancel = On(Verb.Cancel, requester, later[2], "cancel");
        await Task.WhenAll(hasEndTime ? Task.CompletedTask : LiftAsync(freeze), SendAsync(cancel), ApproveAsync(later[4]));
        foreach (var id in racing.Concat(later).Append(scheduled))
            await WaitForDecisionAsync(id);
        await Task.WhenAll(UseAsync(earlier[2]), UseAsync(scheduled));
    }

    private async Task RaceStartsAsync()
    {
        var (contested, revoked) = (await CreateAsync(null), await CreateAsync(null));
        await Task.WhenAll(StartAsync(contested, "first", wait: 2), StartAsync(contested, "second", wait: 2), ApproveAsync(contested));
        await Task.WhenAll(StartAsync(contested, "first"), StartAsync(contested, "second"), CollectAsync(contested), ApproveAsync(revoked));
        var revoke = On(Verb.RevokeApproval, voter, revoked, "revoke") with { Body = new { reason = "Mistake" } };
        await Task.WhenAll(StartAsync(revoked), SendAsync(revoke));
        await StartAsync(revoked);
    }

    private Task<Operation> PutPolicyAsync() =>
        SendAsync(new RecordedRequest(Verb.PutPolicy, users.Operator, HttpMethod.Put, "/api/policies/" + policy)
        {
            Argument = policy,
            Body = new
            {
                description = policy,
                stages = new[] { new { name = "review", rules = new[] { new { from = new[] { users.GroupOf(0) }, min = 1 } } } },
                audiences = new[] { Audience },
                timeoutMs = 3_600_000,
                timeoutAction = "reject",
            },
        });

    private Task<Guid[]> CreateSeveralAsync(int count) => Task.WhenAll(Enumerable.Range(0, count).Select(_ => CreateAsync(null)));

    private async Task<Guid> CreateAsync(DateTimeOffset? notBefore)
    {
        var label = NewLabel();
        var create = await SendAsync(new RecordedRequest(Verb.Create, requester, HttpMethod.Post, "/api/approvals")
        {
            Key = label,
            Argument = label,
            HoldUntil = notBefore,
            Body = new { title = "Load " + label, policy, notBefore, context = new { label, policy } },
        });
        return create.Approval ?? throw new InvalidOperationException($"{create} was refused with {create.Code}.");
    }

    private Task<Operation> StartFreezeAsync(DateTimeOffset? until) =>
        SendAsync(new RecordedRequest(Verb.StartFreeze, users.Operator, HttpMethod.Post, "/api/freezes")
        {
            Key = NewLabel(),
            Argument = policy,
            HoldUntil = until,
            Body = new { reason = "Incident", policies = new[] { policy }, until },
        });

    private Task<Operation> LiftAsync(Operation start) => SendAsync(
        new RecordedRequest(Verb.LiftFreeze, users.Operator, HttpMethod.Delete, $"/api/freezes/{start.Freeze}") { Argument = start.Key });

    private async Task ExemptAsync(Guid id)
    {
        await SendAsync(On(Verb.Exempt, users.Operator, id, "exempt") with { Body = new { reason = "Hotfix" } });
        await CollectAsync(id);
    }

    private async Task RetractAndApproveAsync(Guid id)
    {
        await SendAsync(On(Verb.Retract, voter, id, "vote") with { Method = HttpMethod.Delete });
        await ApproveAsync(id);
    }

    /// <summary>Only reads, because a command would release the request even if the timer scan had missed it.</summary>
    private async Task WaitForDecisionAsync(Guid id)
    {
        while ((await ReadAsync(id)).Seen == "pending")
            await client.PauseAsync(500, cancellationToken);
    }

    private Task UseAsync(Guid id) => Task.WhenAll(
        CollectAsync(id),
        StartAsync(id),
        SendAsync(On(Verb.Redeem, requester, id, "redeem") with { Argument = Audience, Body = new { audience = Audience } }));

    private Task<Operation> CollectAsync(Guid id) => SendAsync(On(Verb.Collect, requester, id, "collect") with { Key = $"run-{id:N}" });

    private Task<Operation> StartAsync(Guid id, string run = "run", int wait = 0) =>
        SendAsync(On(Verb.Start, requester, id, $"start?wait={wait}") with { Key = $"{run}-{id:N}" });

    private Task<Operation> ApproveAsync(Guid id) => SendAsync(On(Verb.Approve, voter, id, "approve"));

    private Task<Operation> ReadAsync(Guid id) =>
        SendAsync(new RecordedRequest(Verb.Read, requester, HttpMethod.Get, $"/api/approvals/{id:D}") { Approval = id });

    private async Task<Operation> SendAsync(RecordedRequest request)
    {
        var operation = await client.RepeatUntilAnsweredAsync(request, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return operation;
    }

    private RecordedRequest On(Verb verb, Person by, Guid id, string route) =>
        new(verb, by, HttpMethod.Post, $"/api/approvals/{id:D}/{route}") { Approval = id, Key = NewLabel() };

    private DateTimeOffset Soon() =>
        DateTimeOffset.FromUnixTimeMilliseconds(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() + random.Next(2000, 5000));

    private string NewLabel() => $"{policy}-{Interlocked.Increment(ref labels)}";
}
