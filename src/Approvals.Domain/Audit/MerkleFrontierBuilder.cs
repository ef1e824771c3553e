namespace Approvals.Domain.Audit;

/// <summary>Builds the frontiers that a Merkle tree had at two positions, from its leaves and from blocks that are the same at both.</summary>
public sealed class MerkleFrontierBuilder(long earlier, long later)
{
    private readonly List<MerkleBlock> earlierBlocks = [];
    private readonly List<MerkleBlock> laterBlocks = [];
    private readonly List<IReadOnlyList<(long Position, string Text)>> open = [];

    /// <summary>Adds a block that did not change between the two positions.</summary>
    public void Add(MerkleBlock unchanged)
    {
        CloseBlock();
        earlierBlocks.Add(unchanged);
        laterBlocks.Add(unchanged);
    }

    /// <inheritdoc cref="MerkleRoots.Add"/>
    public void Add(IReadOnlyList<(long Position, string Text)> texts)
    {
        open.Add(texts);
        if (open.Count == MerkleBlock.Size)
            CloseBlock();
    }

    public (MerkleFrontier Earlier, MerkleFrontier Later) Complete()
    {
        CloseBlock();
        return (new(earlierBlocks), new(laterBlocks));
    }

    private void CloseBlock()
    {
        if (open.Count == 0)
            return;
        var subtree = new MerkleRoots([earlier, later]);
        open.ForEach(subtree.Add);
        var roots = subtree.Complete();
        Append(earlierBlocks, roots[earlier]);
        Append(laterBlocks, roots[later]);
        open.Clear();
    }

    private void Append(List<MerkleBlock> blocks, (int Leaves, string Root) subtree)
    {
        if (subtree.Leaves > 0)
            blocks.Add(new MerkleBlock(open[subtree.Leaves - 1][0].Position, subtree.Leaves, subtree.Root));
    }
}
