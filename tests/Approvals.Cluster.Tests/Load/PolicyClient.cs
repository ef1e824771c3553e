using System.Globalization;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Load;

/// <summary>
/// Plays scenarios under named policies. Each scenario sends operations that compete with each other concurrently, each to any node. Some
/// pending requests are shared with the other clients, which vote on them, delegate and cancel them meanwhile.
/// </summary>
/// <remarks>The methods use <paramref name="random"/> only before their first wait or in sequence, because it is not thread-safe.</remarks>
internal sealed class PolicyClient(int number, LoadUsers users, SharedApprovals shared, RecordingClient client, Random random)
{
    /// <summary>The average pause between two scenarios in milliseconds.</summary>
    private const int ThinkMs = 250;

    private readonly IReadOnlyList<LoadPolicy> policies = LoadPolicy.AllOf(users);
    private int labels;

    private delegate Task Scenario(Call call, CancellationToken cancellationToken);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        Scenario[] scenarios =
        [
            .. Enumerable.Repeat<Scenario>(ChangePolicyAsync, 1),
            .. Enumerable.Repeat<Scenario>(ContendForAllowanceAsync, 5),
            .. Enumerable.Repeat<Scenario>(RedeemAndRevokeAsync, 3),
            .. Enumerable.Repeat<Scenario>(LeaveToSilenceAsync, 2),
        ];
        foreach (var policy in policies)
            await PutAsync(policy, cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            var call = new Call(AnyOf(policies), AnyOf(users.Requesters), NewLabel("tool"));
            await AnyOf(scenarios)(call, cancellationToken);
            await client.PauseAsync(2 * ThinkMs, cancellationToken);
        }
    }

    /// <summary>Creates requests during a policy change, and right after it, when other nodes still cache the previous version.</summary>
    private async Task ChangePolicyAsync(Call call, CancellationToken cancellationToken)
    {
        var put = PutAsync(call.Policy, cancellationToken);
        var during = CreateSeveralAsync(call, 2, cancellationToken);
        await put;
        await Task.WhenAll(during, CreateSeveralAsync(call, 2, cancellationToken));
    }

    /// <summary>Grants an allowance, perhaps while matching requests wait, and then sends more requests than it has uses.</summary>
    private async Task ContendForAllowanceAsync(Call call, CancellationToken cancellationToken)
    {
        var uses = 1 + random.Next(LoadPolicy.MaxUses);
        var created = await CreateSeveralAsync(call, 1 + random.Next(3), cancellationToken);
        if (created[0] is not { Seen: "pending", Approval: { } id } || !await ApproveAsync(call, id, uses, cancellationToken))
            return;
        var requests = CreateSeveralAsync(call, uses + 2, cancellationToken);
        var disturbance = random.Next(5) switch
        {
            0 => EndAllowanceAsync(call, id, cancellationToken),
            1 => RevokeAsync(call, id, cancellationToken),
            _ => Task.CompletedTask,
        };
        await Task.WhenAll(requests, disturbance);
        // This request is covered, rejected or pending, so results, redeeming and revoking meet each of these states.
        if (AnyOf(await requests).Approval is { } other && random.Next(2) == 0)
            await Task.WhenAll(RaceResultsAsync(call, other, cancellationToken), RaceRevocationAsync(call, other, cancellationToken));
    }

    /// <summary>Nobody votes, so the timeout opens the second stage unless it is mandatory.</summary>
    private Task<Operation> LeaveToSilenceAsync(Call call, CancellationToken cancellationToken)
    {
        var label = NewLabel("silent");
        object[] rules = [new { from = new[] { call.Policy.Group }, min = 1 }];
        object[] stages = [new { name = "first", rules }, new { name = "second", rules, mandatory = random.Next(3) == 0 }];
        var request = new RecordedRequest(Verb.Create, call.Requester, HttpMethod.Post, "/api/approvals")
        {
            Key = "key-" + label,
            Argument = label,
            Body = new { title = "Load " + label, context = new { label }, stages, timeoutMs = 2000, timeoutAction = "approve" },
        };
        return client.RepeatUntilAnsweredAsync(request, cancellationToken);
    }

    private async Task RedeemAndRevokeAsync(Call call, CancellationToken cancellationToken)
    {
        var created = await CreateAsync(call, cancellationToken);
        if (created is not { Seen: "pending", Approval: { } id } || !await ApproveAsync(call, id, null, cancellationToken))
            return;
        if (random.Next(2) == 0)
            await RedeemAsync(call, id, cancellationToken);
        await Task.WhenAll(RaceResultsAsync(call, id, cancellationToken), RaceRevocationAsync(call, id, cancellationToken));
    }

    /// <summary>Reports two different results concurrently, one of them twice.</summary>
    private Task<Operation[]> RaceResultsAsync(Call call, Guid id, CancellationToken cancellationToken)
    {
        string[] outcomes = ["succeeded", "failed", AnyOf(["succeeded", "failed"])];
        return Task.WhenAll(outcomes.Select(outcome =>
        {
            var message = $"{call.Tool} {outcome}";
            var request = On(Verb.ReportResult, call.Requester, HttpMethod.Post, id, "result");
            return client.RepeatUntilAnsweredAsync(request with { Argument = message, Body = new { outcome, message } }, cancellationToken);
        }));
    }

    /// <summary>Redeems during a revocation, and again as soon as the revocation has a response.</summary>
    private async Task RaceRevocationAsync(Call call, Guid id, CancellationToken cancellationToken)
    {
        var before = RedeemAsync(call, id, cancellationToken);
        var revocation = RevokeAsync(call, id, cancellationToken);
        var during = RedeemAsync(call, id, cancellationToken);
        await revocation;
        await Task.WhenAll(before, during, RedeemAsync(call, id, cancellationToken));
    }

    /// <summary>Lets one voter after the other approve until the request is decided.</summary>
    /// <param name="uses">The most uses that a vote grants; null to grant no allowance.</param>
    /// <returns>True if the request is approved.</returns>
    private async Task<bool> ApproveAsync(Call call, Guid id, int? uses, CancellationToken cancellationToken)
    {
        foreach (var voter in call.Policy.Voters)
        {
            var granted = uses - (uses > 1 ? random.Next(2) : 0);
            var forMs = random.Next(2000, LoadPolicy.MaxAllowanceMs);
            var request = On(Verb.Approve, voter, HttpMethod.Post, id, "approve") with
            {
                Argument = granted?.ToString(CultureInfo.InvariantCulture),
                Body = granted is null ? null : new { allowance = new { uses = granted, forMs } },
            };
            var vote = await client.RepeatUntilAnsweredAsync(request, cancellationToken);
            if (vote.End == End.Unknown || vote.Seen is not (null or "pending"))
                return vote.Seen == "approved";
        }

        return false;
    }

    private Task<Operation[]> CreateSeveralAsync(Call call, int count, CancellationToken cancellationToken) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(_ => CreateAsync(call, cancellationToken)));

    private async Task<Operation> CreateAsync(Call call, CancellationToken cancellationToken)
    {
        var label = NewLabel("named");
        var isShared = random.Next(3) == 0;
        var request = new RecordedRequest(Verb.Create, call.Requester, HttpMethod.Post, "/api/approvals")
        {
            Key = random.Next(3) > 0 ? "key-" + label : null,
            Argument = label,
            Body = call.Policy.Request(label, call.Tool, random.Next(LoadPolicy.MaxAmount)),
        };
        var create = await client.RepeatUntilAnsweredAsync(request, cancellationToken);
        if (isShared && create is { Seen: "pending", Approval: { } id })
            shared.Add(new KnownApproval(id, call.Requester, call.Policy.Voters));
        return create;
    }

    private Task<Operation> PutAsync(LoadPolicy policy, CancellationToken cancellationToken)
    {
        var label = NewLabel(policy.Name);
        var request = new RecordedRequest(Verb.PutPolicy, users.Operator, HttpMethod.Put, "/api/policies/" + policy.Name)
        {
            Argument = label,
            Body = policy.NewVersion(label, random),
        };
        return client.RepeatUntilAnsweredAsync(request, cancellationToken);
    }

    private Task<Operation> RedeemAsync(Call call, Guid id, CancellationToken cancellationToken)
    {
        var audience = AnyOf(LoadPolicy.Audiences);
        var request = On(Verb.Redeem, call.Requester, HttpMethod.Post, id, "redeem") with { Argument = audience, Body = new { audience } };
        return client.RepeatUntilAnsweredAsync(request, cancellationToken);
    }

    private Task<Operation> RevokeAsync(Call call, Guid id, CancellationToken cancellationToken)
    {
        var by = random.Next(2) == 0 ? call.Requester : users.Operator;
        var request = On(Verb.RevokeApproval, by, HttpMethod.Post, id, "revoke") with { Body = new { reason = "Approved by mistake." } };
        return client.RepeatUntilAnsweredAsync(request, cancellationToken);
    }

    private Task<Operation> EndAllowanceAsync(Call call, Guid id, CancellationToken cancellationToken) =>
        client.RepeatUntilAnsweredAsync(On(Verb.EndAllowance, call.Requester, HttpMethod.Delete, id, "allowance"), cancellationToken);

    private static RecordedRequest On(Verb verb, Person by, HttpMethod method, Guid id, string route) =>
        new(verb, by, method, $"/api/approvals/{id:D}/{route}") { Approval = id };

    private string NewLabel(string kind) => $"{kind}-{number}-{labels++}";

    private T AnyOf<T>(IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];

    /// <summary>The values that all requests of a scenario share, so that one allowance can cover them.</summary>
    private sealed record Call(LoadPolicy Policy, Person Requester, string Tool);
}
