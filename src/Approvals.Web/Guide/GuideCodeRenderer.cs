using Markdig.Renderers;
using Markdig.Renderers.Html;
using Markdig.Syntax;

namespace Approvals.Web.Guide;

/// <summary>Renders the code blocks of one page, with highlighting and a button that app.js connects to the clipboard.</summary>
internal sealed class GuideCodeRenderer : HtmlObjectRenderer<CodeBlock>
{
    /// <summary>The language of the blocks that show a command's output, which nobody needs to copy.</summary>
    private const string Output = "text";

    private int blocks;

    /// <remarks>A block that scrolls sideways must be focusable, so that the keyboard can scroll it.</remarks>
    public static string HtmlOf(string id, string code, string? language)
    {
        var block = $"<pre tabindex=\"0\"><code id=\"{id}\">{CodeHighlighter.ToHtml(code, language)}</code></pre>";
        var button = $"<button type=\"button\" class=\"button small needs-script\" data-copy=\"{id}\">Copy</button>";
        return language == Output ? block : $"<div class=\"guide-code\">{block}{button}</div>";
    }

    protected override void Write(HtmlRenderer renderer, CodeBlock obj) =>
        renderer.WriteLine(HtmlOf($"code-block-{++blocks}", obj.Lines.ToString(), (obj as FencedCodeBlock)?.Info));
}
