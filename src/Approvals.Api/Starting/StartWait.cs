using Approvals.Api.Decisions;
using Approvals.Application.Gateway;
using Approvals.Application.Reading;
using Approvals.Application.Starting;
using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Api.Starting;

/// <summary>Waits until the action may start, and then starts it. Until then, the wait involves no entity.</summary>
public sealed class StartWait(DecisionWait decisions, IApprovalReader reader, StartCheck check, ActionStarter starter, TimeProvider time)
{
    /// <summary>The caller can come back with a renewed token. If its key was revoked, that call fails.</summary>
    private static readonly CommandResult CredentialEnded = new(
        null, new Refusal(RefusalCode.NotDecided, "The credential ended during the wait. Try again."), Changed: false);

    public async Task<CommandResult> StartAsync(StartRequest request)
    {
        if (request.Wait == TimeSpan.Zero)
            return await starter.StartAsync(request.Id, request.Command, request.Context.RequestAborted);

        var began = time.GetTimestamp();
        var remaining = request.Wait;
        while (true)
        {
            if (await WaitAsync(request, remaining) is { } refused)
                return refused;
            var result = await starter.StartAsync(request.Id, request.Command, request.Context.RequestAborted);
            remaining = request.Wait - time.GetElapsedTime(began);
            // A freeze can begin between the end of the wait and the command.
            if (result.Refusal?.Code != RefusalCode.Frozen || remaining <= TimeSpan.Zero)
                return result;
        }
    }

    /// <returns>Null if the entity should be asked now.</returns>
    private async Task<CommandResult?> WaitAsync(StartRequest request, TimeSpan limit)
    {
        var (caller, run) = (request.Command.Caller, request.Command.Run);
        var seen = await decisions.ForAsync(request.Id, request.Context, limit, state => Judge(state) is StartVerdict.Stop);
        if (seen.HasExpired)
            return CredentialEnded;

        var approval = seen.IsPending ? await reader.FindAsync(request.Id, caller, request.Context.RequestAborted) : seen.Decided;
        if (approval is null)
            return new CommandResult(null, Refusal.NotFound, Changed: false);
        return Judge(approval).Refusal is { } refusal ? new CommandResult(approval, refusal, Changed: false) : null;

        StartVerdict Judge(Approval state) => check.Judge(state, caller, run);
    }
}
