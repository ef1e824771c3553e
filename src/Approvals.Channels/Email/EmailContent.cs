using System.Net;
using System.Text;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;

namespace Approvals.Channels.Email;

/// <summary>Writes the subject and both bodies of an email with the templates.</summary>
public sealed class EmailContent(TemplateStore templates, PublicLinks links, ChannelsOptions channels)
{
    /// <summary>Gmail clips a message at about 100 KB of HTML.</summary>
    private const int MaxHtmlBytes = 100_000;

    /// <summary>The text of an HTML body, as far as mail clients display it.</summary>
    public static string TextOf(string html)
    {
        var bytes = Encoding.UTF8.GetBytes(html);
        return HtmlText.Of(bytes.Length <= MaxHtmlBytes ? html : Encoding.UTF8.GetString(bytes, 0, MaxHtmlBytes));
    }

    public (string Subject, string Text, string Html) Write(
        OutgoingMessage message, ConfirmLinks? confirm, CancellationToken cancellationToken) =>
        ArtifactLimit.For(EmailChannelType.ChannelName, channels.ApproveWhenTruncated).Fit(
            limit => Write(message, confirm, limit, cancellationToken), mail => Encoding.UTF8.GetByteCount(mail.Html) <= MaxHtmlBytes);

    private (string Subject, string Text, string Html) Write(
        OutgoingMessage message, ConfirmLinks? confirm, ArtifactLimit limit, CancellationToken cancellationToken)
    {
        // A mail client displays only one of the bodies, so each must be complete.
        var model = MessageModel.Of(
            message, links.Approval, confirm, limit: limit,
            render: draft => [TextOf(Render(EmailChannelType.Html, draft)), Render(EmailChannelType.Text, draft)],
            cancellationToken: cancellationToken);
        var text = Render(EmailChannelType.Text, model);
        var html = Render(EmailChannelType.Html, model);
        if (model.ReviewReason() is { } omission)
        {
            // A custom template may not use approval.notShown.
            text = text.Contains(omission, StringComparison.Ordinal) ? text : $"{text}\n{omission}\n";
            html = html.Contains(omission, StringComparison.Ordinal) ? html : Append(html, omission);
        }

        return (Render(EmailChannelType.Subject, model), text, html);

        string Render(TemplatePart part, MessageModel variables) =>
            templates.Render(part, message.Template, variables);
    }

    private static string Append(string html, string omission)
    {
        var end = html.LastIndexOf("</body", StringComparison.OrdinalIgnoreCase);
        return html.Insert(end < 0 ? html.Length : end, $"<p>{WebUtility.HtmlEncode(omission)}</p>");
    }
}
