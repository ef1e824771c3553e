using System.Globalization;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting.Parsing;

/// <summary>
/// Turns a list back into text if its marks carry meaning. Browsers and chats count the items themselves, and show the same bullet for plus
/// and minus.
/// </summary>
internal static class LiteralLists
{
    public static void Restore(MarkdownDocument document)
    {
        foreach (var parent in document.Descendants<ListBlock>().Select(list => list.Parent!).Distinct().Reverse().ToList())
        {
            var blocks = parent.ToList();
            parent.Clear();
            for (var at = 0; at < blocks.Count; at++)
            {
                var isBesidePlus = IsPlusList(blocks.ElementAtOrDefault(at - 1)) || IsPlusList(blocks.ElementAtOrDefault(at + 1));
                if (blocks[at] is ListBlock list && HasMeaningfulMarks(list, isBesidePlus))
                    AddAsText(parent, list);
                else
                    parent.Add(blocks[at]);
            }
        }
    }

    private static bool IsPlusList(Block? block) => block is ListBlock { BulletType: '+' };

    private static bool HasMeaningfulMarks(ListBlock list, bool isBesidePlus) => list.BulletType switch
    {
        '+' => true,
        '-' => isBesidePlus,
        _ => list.IsOrdered && !CanBeCounted([.. list.Cast<ListItemBlock>()]),
    };

    /// <summary>Chats start to count at 1 or higher, and only number items that start with text.</summary>
    private static bool CanBeCounted(List<ListItemBlock> items) =>
        items[0].Order > 0 && items.Index().All(entry => entry.Item.Order == items[0].Order + entry.Index
        && entry.Item is [ParagraphBlock, ..]);

    private static void AddAsText(ContainerBlock parent, ListBlock list)
    {
        foreach (var item in list.Cast<ListItemBlock>())
        {
            var mark = list.IsOrdered
                ? string.Create(CultureInfo.InvariantCulture, $"{item.Order}{list.OrderedDelimiter} ")
                : $"{list.BulletType} ";
            var blocks = item.ToList();
            item.Clear();
            if (blocks is [ParagraphBlock { Inline.FirstChild: { } first }, ..])
                first.InsertBefore(new LiteralInline(mark));
            else
                parent.Add(new ParagraphBlock { Inline = new ContainerInline().AppendChild(new LiteralInline(mark)) });
            foreach (var block in blocks)
                parent.Add(block);
        }
    }
}
