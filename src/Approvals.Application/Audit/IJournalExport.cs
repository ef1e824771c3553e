namespace Approvals.Application.Audit;

/// <summary>Reads the whole journal, for the export.</summary>
public interface IJournalExport
{
    /// <summary>
    /// Every row that was committed when the call began, in the order of positions. Within an approval this is the order of versions.
    /// </summary>
    IAsyncEnumerable<ExportedRow> ReadAsync(CancellationToken cancellationToken);

    /// <summary>The rows after one position and up to another, in the order of positions.</summary>
    IAsyncEnumerable<ExportedRow> ReadAsync(long from, long last, CancellationToken cancellationToken);
}
