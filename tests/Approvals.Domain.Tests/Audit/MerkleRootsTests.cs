using System.Security.Cryptography;
using System.Text;
using Approvals.Domain.Audit;
using Approvals.Testing;

namespace Approvals.Domain.Tests.Audit;

public sealed class MerkleRootsTests
{
    /// <summary>The leaves and roots with which implementations of Certificate Transparency are tested.</summary>
    [Fact]
    public void Roots_are_those_of_certificate_transparency()
    {
        string[] leaves = ["", "\0", "\u0010", " !", "01", "@ABC", "PQRSTUVW", "`abcdefghijklmno"];
        var roots = new MerkleRoots(Enumerable.Range(1, leaves.Length).Select(position => (long)position));
        for (var i = 0; i < leaves.Length; i++)
            roots.Add([(i + 1, leaves[i])]);
        roots.Complete().OrderBy(root => root.Key).Select(root => root.Value.Root).ShouldBe(
        [
            "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d", "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
            "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77", "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
            "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4", "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
            "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c", "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328",
        ]);
    }

    [Fact]
    public void Root_at_each_position_is_that_of_the_texts_which_the_leaves_had_there() => Rounds.Each(Rounds.Of(300), seed =>
    {
        var random = new Random(seed);
        var (leaves, last) = (new List<List<(long Position, string Text)>>(), random.Next(100));
        for (var position = 1; position <= last; position++)
        {
            var isNew = leaves.Count == 0 || random.Next(2) == 0;
            if (isNew)
                leaves.Add([]);
            leaves[isNew ? leaves.Count - 1 : random.Next(leaves.Count)].Add((position, $"{position}"));
        }

        long[] positions = [.. Enumerable.Range(0, random.Next(10)).Select(_ => (long)random.Next(last + 5))];
        var roots = new MerkleRoots(positions);
        foreach (var leaf in leaves)
            roots.Add(leaf);
        var complete = roots.Complete();
        foreach (var position in positions)
        {
            var texts = leaves.Where(leaf => leaf[0].Position <= position).Select(leaf => leaf.FindLast(text => text.Position <= position).Text).ToList();
            complete[position].ShouldBe((texts.Count, texts.Count == 0 ? HashChain.Sha256("") : Convert.ToHexStringLower(RootOf(texts))));
        }
    });

    /// <summary>The definition in RFC 9162, section 2.1.1, word by word.</summary>
    private static byte[] RootOf(List<string> leaves)
    {
        if (leaves.Count == 1)
            return SHA256.HashData([0, .. Encoding.UTF8.GetBytes(leaves[0])]);
        var split = 1;
        while (split * 2 < leaves.Count)
            split *= 2;
        return SHA256.HashData([1, .. RootOf(leaves[..split]), .. RootOf(leaves[split..])]);
    }
}
