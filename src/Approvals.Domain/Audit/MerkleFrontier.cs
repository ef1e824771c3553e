using System.Security.Cryptography;

namespace Approvals.Domain.Audit;

/// <summary>
/// The level of a Merkle tree (RFC 9162, section 2.1) that consists of its blocks. The root follows from it, so after a change only the affected blocks
/// have to be read again.
/// </summary>
public sealed class MerkleFrontier(IReadOnlyList<MerkleBlock> blocks)
{
    private const byte NodePrefix = 1;

    private readonly long[] ends = [.. blocks.Select(block => block.End)];

    public static MerkleFrontier Empty { get; } = new([]);

    public IReadOnlyList<MerkleBlock> Blocks => blocks;

    public int Leaves => blocks.Sum(block => block.Leaves);

    /// <summary>Computes the root, as <see cref="MerkleRoots"/> would from all leaves.</summary>
    public string ComputeRoot()
    {
        if (blocks.Count == 0)
            return HashChain.Sha256("");
        var level = blocks.Select(block => Convert.FromHexString(block.Hash)).ToList();
        while (level.Count > 1)
            level = [.. level.Chunk(2).Select(pair => pair is [var left, var right] ? SHA256.HashData([NodePrefix, .. left, .. right]) : pair[0])];
        return Convert.ToHexStringLower(level[0]);
    }

    /// <summary>The index of the block with the leaf that was added at this position. For a later leaf, it is the number of blocks.</summary>
    public int IndexOf(long position)
    {
        var index = Array.BinarySearch(ends, position);
        return index < 0 ? ~index : index;
    }
}
