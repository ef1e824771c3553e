using System.Globalization;
using Approvals.Application.AdminLog;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.Commands;

/// <summary>
/// Copies operators' changes from a request's journal to the administration log. It runs after the commit, and again
/// for the event's outbox message, so a crash between the two loses nothing. Each event is logged once.
/// </summary>
public sealed class RequestChangeLog(IApprovalReader reader, IAdminLog log)
{
    /// <summary>True if the message can belong to an event that is logged.</summary>
    public static bool IsNeededFor(OutboxMessage message) => message.Event switch
    {
        NotificationKind.Decided => message.Approval is Approval.Decided { Decision.Cause: Cause.Override },
        NotificationKind.Delegated => true,
        NotificationRules.Erasure => message.Approval is Approval.Decided { Erased: true } || message.Approval.Exemptions.Count > 0,
        _ => false,
    };

    public Task WriteAsync(OutboxMessage message, CancellationToken cancellationToken) =>
        WriteAsync(message.ApprovalId, message.Version - 1, cancellationToken);

    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task WriteAsync(Guid id, int afterVersion, CancellationToken cancellationToken)
    {
        foreach (var row in await reader.AuditAsync(id, afterVersion, cancellationToken))
        {
            if (row.Payload is null || EventCodec.Read(id, row.Version, row.At, row.Payload) is not { Actor: { } actor } recorded)
                continue;
            if (RequestChanges.ToLog(recorded) is not { } change)
                continue;
            var call = CallOf(recorded.Event);
            // After a restore, another event can have the version of a lost one.
            var key = string.Create(CultureInfo.InvariantCulture, $"{id}:{row.Version}:{row.At.ToUnixTimeMilliseconds()}");
            var author = new AdminCall(ServerNames.OfCaller(actor)) { KeyId = call?.KeyId };
            await log.AppendAsync(author, [change with { Key = key }], call?.ApprovalId, cancellationToken);
        }
    }

    private static OperatorCall? CallOf(ApprovalEvent happened) => happened switch
    {
        ApprovalEvent.Decided decided => decided.Call,
        ApprovalEvent.Delegated delegated => delegated.Call,
        ApprovalEvent.Exempted exempted => exempted.Call,
        ApprovalEvent.Erased erased => erased.Call,
        _ => null,
    };
}
