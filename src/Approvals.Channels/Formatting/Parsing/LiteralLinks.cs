using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting.Parsing;

/// <summary>
/// Turns back into text what has the form of a link but leads to no web or email address, such as <c>handlers[0](event)</c> or <c>[WIP]:
/// retries</c>.
/// </summary>
internal static class LiteralLinks
{
    public static void Restore(MarkdownDocument document)
    {
        foreach (var link in document.Descendants<LinkInline>().Where(link => !IsAllowed(link.Url)).ToList())
            Restore(link);
        foreach (var link in document.Descendants<AutolinkInline>().Where(link => !IsAllowed(UrlOf(link))).ToList())
            link.ReplaceBy(new LiteralInline($"<{link.Url}>"));
        foreach (var link in document.Descendants<LinkInline>().Where(link => link.IsShortcut).ToList())
            RestoreBrackets(link);
        RestoreUnusedDefinitions(document);
    }

    private static string UrlOf(AutolinkInline link) => link.IsEmail ? "mailto:" + link.Url : link.Url;

    private static bool IsAllowed(string? url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var address) && address.Scheme is "http" or "https" or "mailto";

    private static void Restore(LinkInline link)
    {
        if (link.IsAutoLink)
        {
            link.ReplaceBy(new LiteralInline(link.Url ?? ""), copyChildren: false);
            return;
        }

        link.InsertAfter(new LiteralInline(link.IsShortcut ? "]" : $"]({TargetOf(link.Url, link.Title)})"));
        link.ReplaceBy(new LiteralInline(link.IsImage ? "![" : "["), copyChildren: true);
    }

    /// <summary>Without its brackets, the footnote in <c>version 2[1]</c> would join the number.</summary>
    private static void RestoreBrackets(LinkInline link)
    {
        link.FirstChild?.InsertBefore(new LiteralInline("["));
        link.LastChild?.InsertAfter(new LiteralInline("]"));
    }

    private static void RestoreUnusedDefinitions(MarkdownDocument document)
    {
        var used = document.Descendants<LinkInline>().Select(link => link.Reference).ToHashSet();
        var unused = document.Descendants<LinkReferenceDefinition>().Where(definition => !used.Contains(definition)).ToList();
        if (unused.Count == 0)
            return;
        foreach (var definition in unused)
            definition.Parent!.Remove(definition);
        var blocks = unused.Select(ParagraphOf).Concat(document).OrderBy(block => block.Line).ToList();
        document.Clear();
        foreach (var block in blocks)
            document.Add(block);
    }

    private static Block ParagraphOf(LinkReferenceDefinition definition) => new ParagraphBlock
    {
        Line = definition.Line,
        Inline = new ContainerInline()
            .AppendChild(new LiteralInline($"[{definition.Label}]: {TargetOf(definition.Url, definition.Title)}")),
    };

    private static string TargetOf(string? url, string? title) => string.IsNullOrEmpty(title) ? url ?? "" : $"{url} \"{title}\"";
}
