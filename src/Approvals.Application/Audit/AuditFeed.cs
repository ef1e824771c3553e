using System.Runtime.CompilerServices;

namespace Approvals.Application.Audit;

/// <summary>Exports the entries of both logs since an earlier export. Every line has the cursor with which to continue.</summary>
public sealed class AuditFeed(IJournalExport journal, IAuditRootStore roots, IAdminLogReader adminLog)
{
    /// <exception cref="InvalidOperationException">The cursor is beyond the end of a log.</exception>
    public async IAsyncEnumerable<string> ReadAsync(FeedCursor after, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        // An event can commit after one with a higher position. Stopping at the settled position means that the next export skips none.
        var last = await roots.SettledPositionAsync(cancellationToken);
        var newest = await adminLog.FindLastAsync(long.MaxValue, cancellationToken);
        if (after.Events > last || after.Admin > (newest?.Position ?? 0))
        {
            throw new InvalidOperationException(
                $"Position {after} is beyond the end of the audit log. If the database was restored, start again with --after 0.");
        }

        var cursor = after;
        await foreach (var row in journal.ReadAsync(after.Events, last, cancellationToken))
        {
            cursor = cursor with { Events = row.Position };
            yield return AuditFile.LineOf(row, cursor);
        }

        await foreach (var row in adminLog.ReadAsync(after.Admin, cancellationToken))
        {
            cursor = cursor with { Admin = row.Position };
            yield return AuditFile.LineOf(AuditFile.AsEvent(row, cursor.Events), cursor);
        }
    }
}
