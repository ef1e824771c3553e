using Approvals.Api.Decisions;
using Approvals.Application.Gateway;
using Approvals.Application.Reading;
using Approvals.Application.Starting;
using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Api.Starting;

/// <summary>Waits until the action may start, and then starts it. Until then, the wait involves no entity.</summary>
public sealed class StartWait(
    DecisionWait decisions, RunWait runs, IApprovalReader reader, StartCheck check, ActionStarter starter, TimeProvider time)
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
            if (remaining <= TimeSpan.Zero || !await ShouldRepeatAsync(request, result.Refusal, remaining))
                return result;
            remaining = request.Wait - time.GetElapsedTime(began);
            remaining = remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
        }
    }

    private async Task<bool> ShouldRepeatAsync(StartRequest request, Refusal? refusal, TimeSpan limit) => refusal switch
    {
        // A freeze can begin between the end of the wait and the command.
        { Code: RefusalCode.Frozen } => true,
        { Running: { } running } => await runs.ForAsync(request, running, limit),
        _ => false,
    };

    /// <returns>Null if the entity should be asked now.</returns>
    private async Task<CommandResult?> WaitAsync(StartRequest request, TimeSpan limit)
    {
        var caller = request.Command.Caller;
        var seen = await decisions.ForAsync(request.Id, request.Context, limit, state => Judge(state) is StartVerdict.Stop);
        if (seen.HasExpired)
            return CredentialEnded;

        var approval = seen.IsPending ? await reader.FindAsync(request.Id, caller, request.Context.RequestAborted) : seen.Decided;
        if (approval is null)
            return new CommandResult(null, Refusal.NotFound, Changed: false);
        // The wait for another run begins only after the entity has named that run in its refusal.
        var refusal = Judge(approval).Refusal;
        return refusal is null or { Code: RefusalCode.InProgress } ? null : new CommandResult(approval, refusal, Changed: false);

        StartVerdict Judge(Approval state) => check.Judge(state, request.Command);
    }
}
