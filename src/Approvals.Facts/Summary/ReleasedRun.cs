using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Audit;

namespace Approvals.Facts.Summary;

/// <summary>Recognizes a run that was released. A release through a waiting approval is only in that approval's journal.</summary>
public static class ReleasedRun
{
    /// <summary>True if the run held its group, and no longer does, although its latest attempt has no result.</summary>
    /// <param name="approval">A state with its <see cref="Approval.Group"/>.</param>
    public static bool Is(Approval approval, IEnumerable<JournalRow> journal) =>
        approval is Approval.Decided { CurrentResult: null, Group.Newest: not null }
        && !approval.HoldsGroup()
        && journal.Any(row => ShowsHold(approval.Id, row));

    private static bool ShowsHold(Guid id, JournalRow row)
    {
        if (row is not { Type: "started" or "run-released", Payload: { } payload })
            return false;
        try
        {
            return EventCodec.Read(id, row.Version, row.At, payload).Event switch
            {
                ApprovalEvent.Started started => started.ReportsResult,
                ApprovalEvent.RunReleased released => released.Running == id,
                _ => false,
            };
        }
        catch (Exception unreadable) when (unreadable is JsonException or FormatException)
        {
            // The check of the journal reports a damaged row.
            return false;
        }
    }
}
