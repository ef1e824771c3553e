using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client.Workflows;

/// <summary>Creates, finds and withdraws the requests of one approval job.</summary>
/// <param name="request">The request without the commands that it covers.</param>
internal sealed class JobRequests(ApprovalsClient client, JobRun run, CreateApproval request, string key, RunStarters starters)
{
    private static readonly TimeSpan WithdrawalTimeout = TimeSpan.FromSeconds(10);

    private readonly string? descriptionWithCommands = run.Scope?.Commands.AddTo(request.Description, key);

    private bool mayHaveEarlierRequest = run.Scope?.MayHaveEarlierRequest == true;

    /// <summary>Creates or finds the request. It continues while the server does not respond, as the wait for the decision does.</summary>
    public async Task<Approval> CreateAsync(CancellationToken cancellationToken)
    {
        for (var next = key; ;)
        {
            // A create that is in flight is not interrupted, because only its response identifies the request to cancel.
            run.Unneeded.ThrowIfCancellationRequested();
            try
            {
                var approval = await starters
                    .CreateAsync(request, next, (body, name) => SendAsync(body, name, cancellationToken), run.Report)
                    .ConfigureAwait(false);
                if (!WasCancelledByRun(approval))
                {
                    mayHaveEarlierRequest = false;
                    return approval;
                }

                // An earlier attempt of this run cancelled the request. That was not a decision, so this attempt asks again.
                next += "+";
            }
            catch (ApprovalsException unanswered) when (Exchange.CanRetry(unanswered))
            {
                run.Report($"retrying: {unanswered.Message}");
                await Task.Delay(unanswered.RetryAfter ?? TimeSpan.FromSeconds(1), cancellationToken).ConfigureAwait(false);
            }
        }
    }

    public async Task WithdrawAsync(Guid id)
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

    private async Task<Approval> SendAsync(CreateApproval body, string next, CancellationToken cancellationToken)
    {
        // A program that calls the handler itself has named the run, so its key replays the approval.
        if (run.Scope is not { } scope)
            return await client.CreateAsync(body, next, cancellationToken).ConfigureAwait(false);
        var withCommands = body with { Description = descriptionWithCommands };
        if (mayHaveEarlierRequest
            && await FindEarlierAsync([withCommands, body], next, cancellationToken).ConfigureAwait(false) is { } earlier)
        {
            return earlier;
        }

        try
        {
            return await CreateUntilCollectedAsync(withCommands, next, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException reused) when (reused.Code == ErrorCodes.IdempotencyKeyReused)
        {
            run.Report("the run has an unused request for other commands or settings; requesting a new approval");
            if (reused.Problem?.Approval is { Status: ApprovalStatus.Pending } outdated)
                await WithdrawAsync(outdated.Id).ConfigureAwait(false);
            return await CreateUntilCollectedAsync(withCommands, $"{next}-{scope.Commands.Hash}", cancellationToken).ConfigureAwait(false);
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
                return await client.CreateAsync(body, next, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException reused) when (reused.Code == ErrorCodes.IdempotencyKeyReused)
            {
                // The key has a request with the other body.
            }
        }

        return null;
    }

    private async Task<Approval> CreateUntilCollectedAsync(CreateApproval body, string next, CancellationToken cancellationToken)
    {
        for (var attempt = 0; ; attempt++)
        {
            try
            {
                // The refusal releases the key. A server older than 0.1.0 needs another one.
                var suffix = new string('+', Math.Max(0, attempt - 1));
                return await client.CreateUntilCollectedAsync(body, next + suffix, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException late) when (late.Code == ErrorCodes.Expired)
            {
                // The loop asks again.
            }
        }
    }

    private bool WasCancelledByRun(Approval approval) =>
        approval.IsWithdrawn || (approval.Decision?.SupersededBy is not null && approval.Concurrency == run.IdempotencyKey);
}
