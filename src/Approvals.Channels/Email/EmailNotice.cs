using System.Globalization;
using MimeKit.Text;

namespace Approvals.Channels.Email;

/// <summary>Writes an <see cref="OutgoingNotice"/> as an email.</summary>
internal static class EmailNotice
{
    public static Mail Write(OutgoingNotice notice, string domain) => new($"<{notice.Id:N}@{domain}>", notice.Destination, notice.Headline)
    {
        Text = string.Join("\n\n", [notice.Headline, .. notice.Lines])
            + (notice.Link is null ? "\n" : $"\n\n{OutgoingNotice.LinkText}: {notice.Link}\n"),
        Html = HtmlOf(notice),
    };

    private static string HtmlOf(OutgoingNotice notice)
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        using var html = new HtmlWriter(text);
        html.WriteMarkupText("""<!DOCTYPE html><html lang="en"><body style="font-family: sans-serif">""");
        EmailMinimalMessage.WriteElement(html, HtmlTagId.H3, notice.Headline);
        foreach (var line in notice.Lines)
            EmailMinimalMessage.WriteElement(html, HtmlTagId.P, line);
        if (notice.Link is { } link)
            EmailMinimalMessage.WriteElement(html, HtmlTagId.A, OutgoingNotice.LinkText, link);
        html.WriteMarkupText("</body></html>\n");
        html.Flush();
        return text.ToString();
    }
}
