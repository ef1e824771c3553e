using Approvals.Facts.Offers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting;

/// <summary>Separates the text that rendered Markdown displays from the text that it hides.</summary>
internal sealed class DescriptionReader
{
    private const string Link = "Link in the description";
    private const string Hidden = "Hidden in the description";

    /// <summary>Room for the marks that a place writes for a block, such as a rule or a list number.</summary>
    private const int BlockMarks = 8;

    private const int LongestLanguage = 12;

    private readonly Passage visible = new();
    private readonly List<KeyValuePair<string, string>> hidden = [];

    private DescriptionReader()
    {
    }

    /// <param name="document">A document that still has its original links.</param>
    public static DescriptionParts Read(MarkdownDocument document)
    {
        var reader = new DescriptionReader();
        reader.Add(document);
        return new DescriptionParts(reader.visible, [.. reader.hidden.DistinctBy(part => part.Value, StringComparer.Ordinal)]);
    }

    private void Add(Block block)
    {
        visible.Allow(BlockMarks);
        switch (block)
        {
            case LinkReferenceDefinition definition:
                AddLink(definition.Url, definition.Title);
                // A label that is longer than a word can carry a message.
                Hide(Hidden, definition.Label is { Length: > LongestLanguage } label ? label : null);
                break;
            case ContainerBlock container:
                foreach (var child in container)
                    Add(child);
                break;
            case CodeBlock code:
                if (code is FencedCodeBlock fenced && (fenced.Arguments is { Length: > 0 } || fenced.Info?.Length > LongestLanguage))
                    Hide(Hidden, $"{fenced.Info} {fenced.Arguments}".Trim());
                visible.Add(code.Lines.ToString());
                break;
            case LeafBlock { Inline: { } inlines }:
                Add(inlines);
                break;
        }
    }

    private void Add(Inline inline)
    {
        if (inline is not ContainerInline container)
        {
            visible.Add(TextOf(inline));
            return;
        }

        foreach (var child in container)
            Add(child);
        if (container is not LinkInline link)
            return;
        AddLink(link.IsAutoLink || string.Concat(link.Select(TextOf)) == link.Url ? null : link.Url, link.Title);
        // Plain text has the target after the text of the link.
        visible.Allow((link.Url?.Length ?? 0) + (link.Title?.Length ?? 0));
    }

    private static string TextOf(Inline inline) => inline switch
    {
        LiteralInline literal => literal.Content.ToString(),
        CodeInline code => code.Content,
        AutolinkInline link => link.Url,
        LineBreakInline => "\n",
        _ => "",
    };

    private void AddLink(string? url, string? title)
    {
        Hide(Link, url);
        Hide(Hidden, title);
    }

    private void Hide(string name, string? text)
    {
        if (!string.IsNullOrWhiteSpace(text))
            hidden.Add(KeyValuePair.Create(name, text));
    }
}
