using Approvals.Application.Audit;
using Approvals.Application.Keys;
using Approvals.Application.PersonalData;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.Audit;

namespace Approvals.Application.TwoPerson;

/// <summary>Reads the result of an approved erasure of a person without running it again.</summary>
public sealed class AppliedErasures(IAdminLogReader log, ErasurePreview preview, IApiKeyStore keys)
{
    private const int PageSize = 500;

    /// <returns>Null unless the request has erased a person, and still names that person.</returns>
    public async Task<AppliedErasure?> FindAsync(Approval proposal, CancellationToken cancellationToken)
    {
        if (ProtectedCallJson.Read(proposal) is not ProtectedCall.ErasePerson call)
            return null;
        var entries = await ReadLogAsync(proposal.Id, cancellationToken);
        if (entries.Count == 0)
            return null;

        var left = await preview.DryRunAsync(call.Name, after: null, proposal.Id, cancellationToken);
        var prefixes = entries.SelectMany(entry => entry.KeyPrefixes).ToHashSet(StringComparer.Ordinal);
        var activeKeys = (await keys.AllAsync(cancellationToken)).Where(key => prefixes.Contains(key.Prefix));
        var result = left with
        {
            Erased = entries.Sum(entry => entry.Erased),
            Pseudonymized = entries.Sum(entry => entry.Pseudonymized),
            Remaining = [.. left.Remaining, .. activeKeys.Select(RemainingData.Key)],
        };
        return new AppliedErasure(result, entries[0].IsComplete, left.Erased + left.Pseudonymized);
    }

    /// <returns>The newest entry first.</returns>
    private async Task<List<ErasureLogEntry>> ReadLogAsync(Guid approvalId, CancellationToken cancellationToken)
    {
        var entries = new List<ErasureLogEntry>();
        var filter = new AdminLogFilter(PageSize) { ApprovalId = approvalId, Type = AdminChain.ErasureType };
        while (true)
        {
            var page = await log.ListAsync(filter, cancellationToken);
            entries.AddRange(page.Rows.Select(row => ErasureLogEntry.Read(row.ReadPayload()?.After)));
            if (page.Next is null)
                return entries;
            filter = filter with { Before = page.Next };
        }
    }
}
