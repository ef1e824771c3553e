using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.PersonalData;

namespace Approvals.Application.Reading;

/// <summary>
/// The journal of an approval that was read before, compared with that approval. Whoever calls an approval verified, or signs what it says, reads its
/// journal in this way.
/// </summary>
/// <param name="Rows">In the order of versions. There may be newer ones than the approval has.</param>
/// <param name="Fault">
/// A sentence about the first error; null if the hash chain is intact and the approval is the one that its events give. See <see cref="ChainVerifier.ApprovalFault"/>.
/// </param>
public sealed record CheckedJournal(IReadOnlyList<JournalRow> Rows, string? Fault)
{
    /// <summary>The rows for pages, with pseudonyms in place of the names of erased people.</summary>
    public IEnumerable<JournalRow> ShownRows => Rows.Select(Pseudonyms.In(Rows).Apply);

    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public static async Task<CheckedJournal> ReadAsync(IApprovalReader reader, Approval approval, CancellationToken cancellationToken)
    {
        var rows = await reader.AuditAsync(approval.Id, 0, cancellationToken);
        // Newer rows usually mean that something has happened since the approval was read. A second read shows that too, unless somebody has put an earlier
        // state back into the database.
        var newest = rows.Count > approval.Version ? await reader.FindAsync(approval.Id, cancellationToken) ?? approval : approval;
        return new CheckedJournal(rows, newest.Version < rows.Count
            ? ChainVerifier.Fault(rows, (newest.Version, newest.HeadHash), newest.Id)
            : ChainVerifier.ApprovalFault(rows, approval));
    }
}
