using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>
/// Verifies the hash chains while approvals change. Each chain is read at the same moment as the state row, so it must end where the state row says, and
/// have the same decision. Only faults are kept, so the memory that this takes does not grow with the journal.
/// </summary>
public sealed class JournalAudit(IChainReader chains, IAuditRootStore roots)
{
    /// <summary>How many exported rows are compared at once.</summary>
    private const int BatchSize = 2_000;

    /// <summary>Reads the whole journal and verifies it.</summary>
    /// <param name="evidence">What is known from outside the journal.</param>
    /// <param name="progress">Called often, with a number and what it counts.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public async Task<JournalAuditResult> VerifyAsync(AuditEvidence evidence, Action<long, string> progress, CancellationToken cancellationToken)
    {
        var faults = await CompareAsync(evidence.Rows, progress, cancellationToken);
        var (approvals, rows) = (0, 0L);
        await foreach (var chain in chains.ReadAsync(cancellationToken))
        {
            if (FaultOf(chain) is { } fault)
                faults[chain.ApprovalId] = fault;
            approvals++;
            rows += chain.Rows.Count;
            progress(rows, "events verified");
        }

        var computed = await roots.ComputeAsync(
            [.. evidence.Roots.Select(root => root.Position)], count => progress(count, "approvals checked against the signed roots"), cancellationToken);
        return new JournalAuditResult(
            approvals, rows,
            [.. faults.OrderBy(fault => fault.Key).Select(fault => new ChainFault(fault.Key, fault.Value))],
            [.. evidence.Roots.Where(root => computed[root.Position] != (root.Approvals, root.Root)).OrderBy(root => root.Position).ThenBy(root => root.Number)]);
    }

    /// <summary>Verifies the hash chain of one approval. Roots are not compared, because each of them is about all approvals.</summary>
    /// <returns>Null if there is neither such an approval nor a row of it, and the evidence has none either.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public async Task<JournalAuditResult?> VerifyAsync(Guid id, AuditEvidence evidence, CancellationToken cancellationToken)
    {
        var faults = await CompareAsync(evidence.Rows.Where(row => row.ApprovalId == id), (_, _) => { }, cancellationToken);
        var chain = await chains.FindAsync(id, cancellationToken);
        if ((chain is null ? null : FaultOf(chain)) is { } fault)
            faults[id] = fault;
        return chain is null && faults.Count == 0
            ? null
            : new JournalAuditResult(1, chain?.Rows.Count ?? 0, [.. faults.Select(found => new ChainFault(found.Key, found.Value))], []);
    }

    private static string? FaultOf(StoredChain chain) => chain switch
    {
        { State: null } => "The audit log has entries for an approval that does not exist.",
        { UnreadableVersion: { } version } => $"Version {version} cannot be read through the akka_journal view. The entry or the view was modified.",
        { Rows.Count: 0 } => "The approval exists but has no entries in the audit log.",
        { State: { } state } => ChainVerifier.Fault(chain.Rows, chain.Head, chain.ApprovalId) ?? ChainVerifier.DecisionFault(chain.Rows, state, chain.Listed),
    };

    /// <summary>Compares exported rows with those of the journal.</summary>
    /// <returns>A sentence about the first difference of each approval that has one. A hash that was changed counts before a row that is missing.</returns>
    private async Task<Dictionary<Guid, string>> CompareAsync(IAsyncEnumerable<KnownRow> exported, Action<long, string> progress, CancellationToken cancellationToken)
    {
        var (first, count) = (new Dictionary<Guid, (bool IsMissing, int Version)>(), 0L);
        await foreach (var batch in exported.Chunk(BatchSize).WithCancellation(cancellationToken))
        {
            var hashes = await chains.HashesAsync([.. batch.Select(row => row.ApprovalId).Distinct()], cancellationToken);
            foreach (var row in batch)
            {
                var isMissing = !hashes.TryGetValue((row.ApprovalId, row.Version), out var hash);
                if (hash != row.Hash && (!first.TryGetValue(row.ApprovalId, out var known) || (isMissing, row.Version).CompareTo(known) < 0))
                    first[row.ApprovalId] = (isMissing, row.Version);
            }

            progress(count += batch.Length, "exported events compared");
        }

        return first.ToDictionary(difference => difference.Key, difference => difference.Value.IsMissing
            ? $"Version {difference.Value.Version} is in the export but missing from the database."
            : $"The hash of version {difference.Value.Version} does not match the export. The hash chain was rewritten.");
    }
}
