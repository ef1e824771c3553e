using Approvals.Application.Commands;
using Approvals.Application.Deliveries;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>Removes a person from one decided request. Every method can be repeated.</summary>
public sealed class RequestEraser(
    IPersonalDataStore store, IApprovalGateway gateway, ApprovalCommandService commands, IDeliveryLog deliveries, TimeProvider time,
    TimeLimits? timeLimits = null)
{
    private static readonly TimeSpan OutboxPause = TimeSpan.FromMilliseconds(50);

    public async Task EraseAsync(Guid id, IReadOnlyList<Principal> names, Caller caller, string reason, CancellationToken cancellationToken)
    {
        foreach (var name in names)
            Require(id, await gateway.AskAsync(id, new ApprovalCommand.Erase(caller, reason, name), cancellationToken));
        await RemoveNotificationsAsync(id, names, cancellationToken);
    }

    /// <summary>Each request gets its own pseudonym, because its payloads reveal the name behind it to operators.</summary>
    public async Task PseudonymizeAsync(Guid id, IReadOnlyList<Principal> names, Caller caller, CancellationToken cancellationToken)
    {
        foreach (var name in names)
        {
            var command = new ApprovalCommand.Pseudonymize(caller, name, Pseudonyms.For(Guid.NewGuid()));
            Require(id, await commands.SendAsync(id, command, cancellationToken));
        }

        await RemoveNotificationsAsync(id, names, cancellationToken);
    }

    /// <summary>Also removes the person from the lists in which the request is found.</summary>
    public async Task RemoveNotificationsAsync(Guid id, IReadOnlyList<Principal> names, CancellationToken cancellationToken)
    {
        // Deliveries that are planned later would name the person again.
        var started = time.GetTimestamp();
        while (await store.HasOutboxAsync(id, cancellationToken))
        {
            if (time.GetElapsedTime(started) > (timeLimits ?? TimeLimits.Standard).Scale(PersonSearch.Portion))
                throw new JournalOverloadedException("Notifications for an approval are still waiting to be sent. Retry the request.");
            await Task.Delay(OutboxPause, time, cancellationToken);
        }

        // The texts are erased first, because after a crash a repeat may no longer find the request.
        await deliveries.EraseTextsAsync(id, cancellationToken);
        foreach (var name in names)
            await store.RemoveFromListsAsync(name, id, cancellationToken);
        // A delivery to the person can fail just before it is removed, and its note to the requester names the person.
        await deliveries.EraseTextsAsync(id, cancellationToken);
    }

    private static void Require(Guid id, CommandResult result)
    {
        if (result.Refusal is { } refusal)
            throw new InvalidOperationException($"Approval {id} was not erased: {refusal.Detail}");
    }
}
