using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>Computes the next audit root from the frontier of the previous one, so that the work depends on the day's events and not on the size of the journal.</summary>
public sealed class AuditRootCalculator(IAuditFrontierStore store)
{
    /// <summary>
    /// Computes the frontier at a position. The blocks that are read again are also checked against the previous root. If that check fails, either the stored
    /// frontier or the journal was changed, and the whole journal is read to find out which.
    /// </summary>
    /// <param name="previous">Null if there is no valid previous root.</param>
    /// <param name="stored">The frontier that was stored with the previous root, if any.</param>
    public async Task<(MerkleFrontier Frontier, bool MatchesPrevious)> ComputeAsync(AuditRoot? previous, MerkleFrontier? stored, long position, CancellationToken cancellationToken)
    {
        if (previous is not null && stored is not null)
        {
            var extended = await ExtendAsync(stored, previous.Position, position, cancellationToken);
            if (Matches(extended.Earlier, previous))
                return (extended.Later, true);
        }

        var (earlier, later) = await ExtendAsync(MerkleFrontier.Empty, previous?.Position ?? position, position, cancellationToken);
        return (later, previous is not null && Matches(earlier, previous));
    }

    private static bool Matches(MerkleFrontier frontier, AuditRoot root) => frontier.Leaves == root.Approvals && frontier.ComputeRoot() == root.Root;

    private async Task<(MerkleFrontier Earlier, MerkleFrontier Later)> ExtendAsync(MerkleFrontier stored, long from, long to, CancellationToken cancellationToken)
    {
        var changed = new HashSet<int>();
        if (stored.Blocks.Count > 1)
            await store.ReadChangedAsync(from, to, first => changed.Add(stored.IndexOf(first)), cancellationToken);
        var (builder, last, after) = (new MerkleFrontierBuilder(from, to), Math.Max(from, to), long.MinValue);
        // The last block may be incomplete, so it is always read, together with the new leaves.
        foreach (var (index, block) in stored.Blocks.SkipLast(1).Index())
        {
            // Consecutive changed blocks are read together.
            if (changed.Contains(index))
                continue;
            if (changed.Contains(index - 1))
                await store.ReadLeavesAsync(after, stored.Blocks[index - 1].End, last, builder.Add, cancellationToken);
            builder.Add(block);
            after = block.End;
        }

        await store.ReadLeavesAsync(after, last, last, builder.Add, cancellationToken);
        return builder.Complete();
    }
}
