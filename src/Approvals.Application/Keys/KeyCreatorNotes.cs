using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <summary>Tells a key's creator that its request may be their own. It refuses nothing, as they are often the right approver.</summary>
public sealed class KeyCreatorNotes(KeyLineage lineage)
{
    /// <returns>Null unless the voter is behind the requester's key, and the request does not say who started it.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<string?> FindAsync(Approval approval, Caller voter, CancellationToken cancellationToken)
    {
        if (approval is not Approval.Pending { Request: { StartedBy: null, Workload: null, AllowSelfApproval: false } request })
            return null;
        var creators = await lineage.CreatorsOfAsync(request.Requester, keyId: null, cancellationToken);
        return creators.Any(creator => voter.Participant.MayBe(creator, approval.CreatedAt))
            ? $"You created or own a key for {request.Requester.Name}. If you started this request yourself, leave it to someone else."
            : null;
    }
}
