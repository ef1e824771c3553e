using System.Text;
using Approvals.Application.Exports;

namespace Approvals.Application.Evidence;

/// <summary>Collects the rows of a CSV file until it is complete, because a ZIP writer has one open entry at a time.</summary>
/// <param name="header">The first line, with its line end.</param>
internal sealed class CsvFile(string name, string header) : IAsyncDisposable
{
    private readonly OverflowBuffer buffer = new();
    private long records;

    public Task AddAsync(IEnumerable<string?> fields, CancellationToken cancellationToken) =>
        AddAsync(Csv.Row(fields), 1, cancellationToken);

    /// <param name="rows">Text from <see cref="Csv"/>.</param>
    public Task AddAsync(string rows, int count, CancellationToken cancellationToken)
    {
        records += count;
        return buffer.WriteAsync(Encoding.UTF8.GetBytes(rows), cancellationToken);
    }

    public Task CopyToAsync(EvidenceArchive archive, CancellationToken cancellationToken) => archive.AddAsync(
        name, records,
        async entry =>
        {
            await entry.WriteAsync(Encoding.UTF8.GetBytes(Csv.ByteOrderMark + header), cancellationToken);
            await buffer.CopyToAsync(entry, cancellationToken);
        },
        cancellationToken);

    public ValueTask DisposeAsync() => buffer.DisposeAsync();
}
