using Approvals.Application.AdminLog;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Application.Protection;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Commands;

/// <summary>Sends an operator's override, replacement, exemption or erasure, with its two-person approval and log entry.</summary>
public sealed class OperatorCommandSender(
    IApprovalGateway gateway,
    IApprovalReader reader,
    IProtectedCalls protectedCalls,
    KeyLineage lineage,
    RequestChangeLog changes,
    MinimumPolicy minimum,
    LegalHold hold,
    DatabaseClock clock,
    ILogger<OperatorCommandSender> log)
{
    /// <summary>Returns null unless an operator overrides, replaces, exempts or erases.</summary>
    public static Caller? OperatorOf(ApprovalCommand command) => command switch
    {
        ApprovalCommand.Override decide when decide.Caller.Is(Roles.Operator) => decide.Caller,
        ApprovalCommand.Replace replace when replace.Caller.Is(Roles.Operator) => replace.Caller,
        ApprovalCommand.Exempt exempt when exempt.Caller.Is(Roles.Operator) => exempt.Caller,
        ApprovalCommand.Erase erase when erase.Caller.Is(Roles.Operator) => erase.Caller,
        _ => null,
    };

    public async Task<CommandResult> SendAsync(Guid id, ApprovalCommand command, Caller caller, CancellationToken cancellationToken)
    {
        caller = await lineage.ResolveAsync(caller, cancellationToken);
        if (await reader.FindAsync(id, caller, cancellationToken) is not { } approval)
            return new CommandResult(null, Refusal.NotFound, Changed: false);

        // A planned freeze can have begun since the last event.
        var trialTime = command is ApprovalCommand.Exempt ? clock.RequireNow() : approval.UpdatedAt;

        // A command without effect is not sent either, because it could have one by the time it arrives.
        var trial = Decider.Decide(id, minimum.RestrictOverrides(approval), With(command, caller, call: null), trialTime);
        if (!trial.Changed)
            return new CommandResult(approval, trial.Refusal, Changed: false);

        // The trial ran at the time of the last event, and the entity does not check a change that a second person has approved.
        if (approval.Request.MaxSignInAgeMs is not null && SignInRule.RefusalOf(approval, command, clock.RequireNow()) is { } tooOld)
            return new CommandResult(approval, tooOld, Changed: false);

        if (command is ApprovalCommand.Erase && hold.RefusalOf(approval) is { } held)
            return new CommandResult(approval, held, Changed: false);

        var change = RequestChanges.ToApprove(approval, command, trialTime);
        var permit = await protectedCalls.AuthorizeAsync(caller, RequestChanges.CallOf(id, command), change, cancellationToken);
        var call = new OperatorCall { KeyId = caller.KeyId, ApprovalId = permit };
        var result = await gateway.AskAsync(id, With(command, caller, call), cancellationToken);
        if (result.Refusal is null)
            await TryLogAsync(approval);
        return result;
    }

    private static ApprovalCommand With(ApprovalCommand command, Caller caller, OperatorCall? call) => command switch
    {
        ApprovalCommand.Override decide => decide with { Caller = caller, Call = call },
        ApprovalCommand.Replace replace => replace with { Caller = caller, Call = call },
        ApprovalCommand.Exempt exempt => exempt with { Caller = caller, Call = call },
        ApprovalCommand.Erase erase => erase with { Caller = caller, Call = call },
        _ => throw new ArgumentOutOfRangeException(nameof(command)),
    };

    /// <summary>The command has taken effect even if this fails. The event's outbox message then writes the entry.</summary>
    private async Task TryLogAsync(Approval before)
    {
        try
        {
            await changes.WriteAsync(before.Id, before.Version, CancellationToken.None);
        }
        catch (JournalException failure)
        {
            log.LogWarning("The administration log entry for approval {ApprovalId} is delayed: {Reason}", before.Id, failure.Message);
        }
    }
}
