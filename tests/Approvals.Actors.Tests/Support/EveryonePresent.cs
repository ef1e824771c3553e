using Approvals.Application.Silence;
using Approvals.Domain;
using Approvals.Domain.Silence;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Support;

/// <summary>Reports that everyone whom a request asks was able to vote.</summary>
internal sealed class EveryonePresent : ISilenceEvidenceReader
{
    public Task<SilenceEvidence> ReadAsync(Approval approval, CancellationToken cancellationToken) =>
        Task.FromResult(Presence.Of(approval));
}
