using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Load;

/// <summary>Creates approvals and acts on those of all clients, one request after the other, each at any node.</summary>
/// <param name="isHasty">
/// True to send some requests with a key twice at the same time. A response may then be missing although there is no fault.
/// </param>
internal sealed class Client(int number, LoadUsers users, SharedApprovals sharedApprovals, Waiters waiters, RecordingClient client, Random random, bool isHasty)
{
    /// <summary>
    /// The average pause between two requests in milliseconds. It exists because the machine has other work and no single client may flood the
    /// database.
    /// </summary>
    private const int ThinkMs = 12;

    /// <summary>The average pause between two unattended approvals in milliseconds.</summary>
    private const int UnattendedMs = 100;

    private static readonly object Changes = new { reason = "no", changesRequested = true };

    private int created;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await StepAsync(cancellationToken);
            await client.PauseAsync(2 * ThinkMs, cancellationToken);
        }
    }

    /// <summary>Creates approvals that no client reads or votes on, so that only their timers can decide them.</summary>
    public async Task CreateUnattendedAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await CreateAsync(RequestKind.Unattended(users, random), cancellationToken);
            await client.PauseAsync(2 * UnattendedMs, cancellationToken);
        }
    }

    private Task StepAsync(CancellationToken cancellationToken)
    {
        var roll = random.Next(100);
        if (roll < 18 || sharedApprovals.Pick(random) is not { } known)
            return CreateAsync(RequestKind.Pick(users, random), cancellationToken);
        var voter = known.Voters[random.Next(known.Voters.Count)];
        var path = $"/api/approvals/{known.Id:D}";
        RecordedRequest On(Verb verb, Person by, HttpMethod method, string rest, object? body = null, string? argument = null) =>
            new(verb, by, method, path + rest) { Approval = known.Id, Body = body, Argument = argument };
        return roll switch
        {
            < 26 => AnswerAsync(
                known, On(Verb.Approve, voter, HttpMethod.Post, "/approve", Amount(roll % 2), $"{roll % 2}"), cancellationToken),
            < 48 => AnswerAsync(known, On(Verb.Approve, voter, HttpMethod.Post, "/approve"), cancellationToken),
            < 49 => AnswerAsync(known, On(Verb.Reject, voter, HttpMethod.Post, "/reject", Changes), cancellationToken),
            < 53 => AnswerAsync(known, On(Verb.Reject, voter, HttpMethod.Post, "/reject", new { reason = "no" }), cancellationToken),
            < 58 => AnswerAsync(known, On(Verb.Retract, voter, HttpMethod.Delete, "/vote"), cancellationToken),
            < 61 => DelegateAsync(known, voter, cancellationToken),
            < 63 => AnswerAsync(known, On(Verb.RevokeDelegation, voter, HttpMethod.Delete, "/delegate"), cancellationToken),
            < 72 => CommentAsync(known, voter, cancellationToken),
            < 74 => AnswerAsync(known, On(Verb.Cancel, known.Requester, HttpMethod.Post, "/cancel", new { reason = "not needed" }), cancellationToken),
            < 75 => OverrideAsync(known, cancellationToken),
            < 80 => client.AskAsync(new RecordedRequest(Verb.List, voter, HttpMethod.Get, "/api/approvals/pending?mine=true&limit=50"), cancellationToken),
            _ => AnswerAsync(known, On(Verb.Read, known.Requester, HttpMethod.Get, ""), cancellationToken),
        };
    }

    private static object Amount(int amount) => new { inputs = new { amount } };

    private async Task CreateAsync(RequestKind kind, CancellationToken cancellationToken)
    {
        var label = $"{kind.Kind}-{number}-{created++}";
        var by = users.Requesters[random.Next(users.Requesters.Count)];
        var operation = await InsistAsync(new RecordedRequest(Verb.Create, by, HttpMethod.Post, "/api/approvals")
        {
            Key = random.Next(3) > 0 ? "key-" + label : null,
            Argument = label,
            Body = Bodies.Create(label, kind),
        }, cancellationToken);
        if (kind.Voters.Count == 0 || operation is not { End: End.Ok, Approval: { } id })
            return;
        var known = new KnownApproval(id, by, kind.Voters);
        if (operation.Seen == "pending")
            sharedApprovals.Add(known);
        if (random.Next(5) == 0)
            waiters.Start(known);
    }

    private Task DelegateAsync(KnownApproval known, Person voter, CancellationToken cancellationToken)
    {
        var to = "user:" + users.Approvers[random.Next(users.Approvers.Count)].Name;
        return AnswerAsync(known, new RecordedRequest(Verb.Delegate, voter, HttpMethod.Post, $"/api/approvals/{known.Id:D}/delegate")
        {
            Approval = known.Id,
            Argument = to,
            Body = new { to },
        }, cancellationToken);
    }

    private Task CommentAsync(KnownApproval known, Person voter, CancellationToken cancellationToken)
    {
        var text = $"{number}-{random.NextInt64():x}";
        return AnswerAsync(known, new RecordedRequest(Verb.Comment, voter, HttpMethod.Post, $"/api/approvals/{known.Id:D}/comments")
        {
            Approval = known.Id,
            Argument = text,
            Key = random.Next(2) == 0 ? "key-" + text : null,
            Body = new { text },
        }, cancellationToken);
    }

    private Task OverrideAsync(KnownApproval known, CancellationToken cancellationToken)
    {
        var outcome = random.Next(2) == 0 ? "approved" : "rejected";
        return AnswerAsync(known, new RecordedRequest(Verb.Override, users.Operator, HttpMethod.Post, $"/api/approvals/{known.Id:D}/override")
        {
            Approval = known.Id,
            Argument = outcome,
            Body = new { outcome, reason = "break glass" },
        }, cancellationToken);
    }

    private async Task AnswerAsync(KnownApproval known, RecordedRequest request, CancellationToken cancellationToken)
    {
        var operation = await InsistAsync(request, cancellationToken);
        if (operation.Seen is not (null or "pending"))
            sharedApprovals.Decided(known, random);
    }

    private async Task<Operation> InsistAsync(RecordedRequest request, CancellationToken cancellationToken)
    {
        var first = client.RepeatUntilAnsweredAsync(request, cancellationToken);
        if (isHasty && request.Key is not null && random.Next(4) == 0)
            await client.RepeatUntilAnsweredAsync(request, cancellationToken);
        return await first;
    }
}
