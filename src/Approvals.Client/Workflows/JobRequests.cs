using System.Net;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;

namespace Approvals.Client.Workflows;

/// <summary>Creates and finds the requests of one approval job.</summary>
/// <param name="request">The request without the commands that it covers.</param>
internal sealed class JobRequests(ApprovalsClient client, JobRun run, CreateApproval request, string key, RunFacts facts)
{
    private static readonly TimeSpan WithdrawalTimeout = TimeSpan.FromSeconds(10);

    private readonly string? group = GateOrder.GroupOf(request);

    private readonly List<string> notes = [];

    private bool mayHaveEarlierRequest = run.Scope?.MayHaveEarlierRequest == true;

    private Guid? lastRequest = run.Scope?.LastRequest;

    /// <summary>Only the first request that is found can have been decided before this attempt.</summary>
    private bool mayDiscard = run.Scope?.MayBeResumed == true;

    /// <summary>Whether the request reports the commits that it ships.</summary>
    public bool HasSource { get; init; }

    /// <summary>The options that say which requests an earlier attempt of the run has abandoned.</summary>
    public GateOptions Options { get; } = new() { AsksAgainAfterWithdrawal = true, OwnGroup = run.IdempotencyKey };

    /// <summary>Logs who is excluded from voting. The caller logs the request's link first.</summary>
    public void ReportStarters()
    {
        notes.ForEach(run.Report);
        notes.Clear();
    }

    /// <summary>Creates or finds the request.</summary>
    public async Task<Approval> CreateAsync(string keySuffix, CancellationToken cancellationToken)
    {
        notes.Clear();
        if (await FindRefusalAsync(cancellationToken).ConfigureAwait(false) is { } refused)
            return refused;
        try
        {
            return await SendAsync(request, key + keySuffix, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException revoked) when (revoked.Code == ErrorCodes.Revoked && mayDiscard && run.Scope!.AskAgain)
        {
            // The refusal has released the key.
            mayDiscard = false;
            return await SendAsync(request, key + keySuffix, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Whether a refusal from before this process must be replaced by a new request.</summary>
    public bool IsStale(Approval found) => mayDiscard && IsDeclined(found) && MayAskAgainAfter(found);

    public void Discard(Approval stale)
    {
        (mayHaveEarlierRequest, mayDiscard) = (false, false);
        var outcome = stale.Decision?.Cause == DecisionCauses.Timeout ? "timed out" : "was not approved";
        run.Report($"approval {stale.Id} {outcome}; requesting it again");
    }

    /// <summary>Records the request that the job continues with.</summary>
    public void Adopt(Approval found)
    {
        (mayHaveEarlierRequest, mayDiscard) = (false, false);
        run.Scope?.OnRequest?.Invoke(found.Id, group);
    }

    private async Task WithdrawAsync(Guid id)
    {
        using var timeout = new CancellationTokenSource(WithdrawalTimeout);
        try
        {
            await client.WithdrawAsync(id, WithdrawalReasons.UnneededByWorkflow, timeout.Token).ConfigureAwait(false);
            run.Report($"approval {id} was cancelled");
        }
        catch (ApprovalsException late) when (late.Code == ErrorCodes.AlreadyDecided)
        {
            // The request has left the inbox, and a resumed run finds its decision.
        }
        catch (Exception failure) when (failure is ApprovalsException or OperationCanceledException)
        {
            run.Report($"approval {id} could not be cancelled and may still be pending: {client.PageOf(id)}");
        }
    }

    /// <summary>Reads the request of an earlier process. Its key may be free, or the job's timeout may have been edited.</summary>
    /// <returns>The request if its refusal still applies; otherwise null.</returns>
    private async Task<Approval?> FindRefusalAsync(CancellationToken cancellationToken)
    {
        if (lastRequest is not { } id)
            return null;
        try
        {
            var last = await client.GetAsync(id, cancellationToken).ConfigureAwait(false);
            lastRequest = null;
            var isRefused = IsDeclined(last) || last.EffectiveStatus == EffectiveStatus.Revoked;
            return isRefused && !GateRules.WasAbandoned(Options, last) && !MayAskAgainAfter(last) ? last : null;
        }
        catch (ApprovalsException lost) when (lost.Status == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    private bool MayAskAgainAfter(Approval refused) => RunRules.AsksAgainAfter(refused, run.Scope!.AskAgain);

    private static bool IsDeclined(Approval approval) => approval.Status is ApprovalStatus.Rejected or ApprovalStatus.Cancelled;

    /// <summary>A run replaces a request that has other starters, because its own starters could vote on that request.</summary>
    private RequestSender SenderOf(Func<CreateApproval, string, Task<Approval>> create) =>
        new(client.Repeater, create, notes.Add) { MayAdopt = _ => run.Scope is null, HasSource = HasSource };

    private Task<Approval> CreateOrReplayAsync(CreateApproval body, string next, CancellationToken cancellationToken) =>
        facts.CreateAsync(body, next, SenderOf((sent, name) => client.CreateAsync(sent, name, cancellationToken)), cancellationToken);

    private async Task<Approval> SendAsync(CreateApproval body, string next, CancellationToken cancellationToken)
    {
        // A program that calls the handler itself has named the run, so its key replays the approval.
        if (run.Scope is not { } scope)
            return await CreateOrReplayAsync(body, next, cancellationToken).ConfigureAwait(false);
        var description = scope.Commands.AddTo(request.Description, key, scope.Secret);
        var structured = body with { Description = description, Execution = scope.Commands.Execution };
        var earlier = mayHaveEarlierRequest
            ? await FindEarlierAsync([structured, body], next, cancellationToken).ConfigureAwait(false)
            : null;
        if (earlier is not null)
            return earlier;

        var sender = SenderOf((sent, name) => CreateUntilCollectedAsync(sent, name, cancellationToken));
        for (; ; next += "+")
        {
            try
            {
                return await facts.CreateAsync(structured, next, sender, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException reused) when (reused.Code == ErrorCodes.IdempotencyKeyReused)
            {
                if (reused.Problem?.Approval is not { Status: ApprovalStatus.Pending } outdated)
                    continue;
                run.Report("the run has an unused request for other commands or settings; requesting a new approval");
                await WithdrawAsync(outdated.Id).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Uses the key as versions before 0.4.0 did. If the key is unused, the request that it creates shows the commands.</summary>
    /// <returns>Null if the key has a request for other commands.</returns>
    private async Task<Approval?> FindEarlierAsync(CreateApproval[] bodies, string next, CancellationToken cancellationToken)
    {
        foreach (var body in bodies)
        {
            try
            {
                return await CreateOrReplayAsync(body, next, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException reused) when (reused.Code == ErrorCodes.IdempotencyKeyReused)
            {
                // The key has a request with the other body.
            }
        }

        return null;
    }

    private Task<Approval> CreateUntilCollectedAsync(CreateApproval body, string next, CancellationToken cancellationToken)
    {
        var continued = group is null ? null : run.Scope?.FindContinued?.Invoke(group);
        return client.CreateUntilCollectedAsync(body, next, continued, cancellationToken);
    }
}
