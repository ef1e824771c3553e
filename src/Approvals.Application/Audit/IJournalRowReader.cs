using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>Reads journal rows for <c>audit verify</c> and <c>rebuild</c>, independently of the code that the server uses to write and read them.</summary>
public interface IJournalRowReader
{
    /// <summary>Reads the committed rows at the given positions, in any order. Rows that cannot be read are omitted.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database did not respond.</exception>
    Task<IReadOnlyList<JournalRow>> ReadAsync(IReadOnlySet<long> positions, CancellationToken cancellationToken);
}
