using Approvals.Domain;
using Approvals.Domain.Silence;

namespace Approvals.Application.Silence;

/// <summary>Reads the evidence for a timeout that is due.</summary>
public interface ISilenceEvidenceReader
{
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<SilenceEvidence> ReadAsync(Approval approval, CancellationToken cancellationToken);
}
