namespace Approvals.Domain.Audit;

/// <summary>A subtree of consecutive leaves. Every block of a tree except the last has <see cref="Size"/> leaves.</summary>
/// <param name="End">The position at which the block's last leaf was added.</param>
/// <param name="Hash">The root of the subtree, as lowercase hexadecimal SHA-256.</param>
public sealed record MerkleBlock(long End, int Leaves, string Hash)
{
    /// <summary>A power of two, so that each block is a node of the whole tree.</summary>
    public const int Size = 256;
}
