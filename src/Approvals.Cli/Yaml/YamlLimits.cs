using System.Globalization;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Approvals.Cli.Yaml;

/// <summary>Measures a document before it is loaded, because a few hundred bytes of aliases can expand to gigabytes.</summary>
internal static class YamlLimits
{
    /// <summary>The JSON reader's limit.</summary>
    public const int MaxDepth = 64;

    public const string TooDeep = "The document is nested too deeply.";

    /// <summary>The most characters that all aliases can add together. Each node counts as one more character.</summary>
    private const int MaxAliasedSize = 4_000_000;

    private static readonly string TooLarge = string.Create(
        CultureInfo.InvariantCulture, $"Aliases expand to more than the limit of {MaxAliasedSize:N0} characters.");

    /// <exception cref="YamlException">The document exceeds a limit, or has a syntax error.</exception>
    public static void Check(string yaml)
    {
        using var reader = new StringReader(yaml);
        var parser = new Parser(reader);
        var anchors = new Dictionary<AnchorName, Extent>();
        var open = new Stack<Extent>();
        long size = 0;
        long aliased = 0;
        while (parser.MoveNext())
        {
            switch (parser.Current)
            {
                case AnchorAlias alias:
                    var added = SizeOf(alias, anchors);
                    size += added;
                    aliased += added;
                    if (aliased > MaxAliasedSize)
                        throw new YamlException(alias.Start, alias.End, TooLarge);
                    break;
                case NodeEvent node:
                    if (open.Count > MaxDepth)
                        throw new YamlException(node.Start, node.End, TooDeep);
                    var extent = new Extent(size);
                    size += 1 + ((node as Scalar)?.Value.Length ?? 0);
                    if (!node.Anchor.IsEmpty)
                        anchors[node.Anchor] = extent;
                    if (node is Scalar)
                        extent.End = size;
                    else
                        open.Push(extent);
                    break;
                case MappingEnd or SequenceEnd:
                    open.Pop().End = size;
                    break;
            }
        }
    }

    private static long SizeOf(AnchorAlias alias, Dictionary<AnchorName, Extent> anchors)
    {
        if (!anchors.TryGetValue(alias.Value, out var extent))
            throw new YamlException(alias.Start, alias.End, $"The anchor &{alias.Value} must be defined before it is used.");
        // An alias inside its own anchor would expand forever.
        return extent.End - extent.Start ?? throw new YamlException(alias.Start, alias.End, TooDeep);
    }

    /// <summary>Where a node lies in the expanded document.</summary>
    private sealed class Extent(long start)
    {
        public long Start => start;

        /// <summary>Null while the node is still being read.</summary>
        public long? End { get; set; }
    }
}
