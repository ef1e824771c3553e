using System.Text;
using MimeKit.Text;

namespace Approvals.Channels.Formatting;

/// <summary>Extracts the text that a reader sees in HTML without opening anything.</summary>
public static class HtmlText
{
    public static string Of(string html)
    {
        using var reader = new StringReader(html);
        var tokenizer = new HtmlTokenizer(reader);
        var text = new StringBuilder();
        while (tokenizer.ReadNextToken(out var token))
        {
            if (token is HtmlDataToken data)
                text.Append(data.Data);
            else if (token is HtmlTagToken { IsEndTag: false, IsEmptyElement: false } tag && !tag.Id.IsEmptyElement() && HidesContent(tag))
                Skip(tokenizer, tag.Name);
        }

        return text.ToString();
    }

    private static bool HidesContent(HtmlTagToken tag) => tag.Name.ToLowerInvariant() switch
    {
        "head" or "title" or "style" or "script" or "template" => true,
        "details" when !tag.Attributes.Any(attribute => Is(attribute.Name, "open")) => true,
        _ => tag.Attributes.Any(attribute =>
            Is(attribute.Name, "hidden") || Is(attribute.Name, "style") && IsNotDisplayed(attribute.Value)),
    };

    private static bool IsNotDisplayed(string? style) =>
        style?.Replace(" ", "", StringComparison.Ordinal).Contains("display:none", StringComparison.OrdinalIgnoreCase) == true;

    private static void Skip(HtmlTokenizer tokenizer, string name)
    {
        var depth = 1;
        while (depth > 0 && tokenizer.ReadNextToken(out var token))
        {
            if (token is HtmlTagToken tag && Is(tag.Name, name))
                depth += tag.IsEndTag ? -1 : 1;
        }
    }

    private static bool Is(string name, string expected) => name.Equals(expected, StringComparison.OrdinalIgnoreCase);
}
