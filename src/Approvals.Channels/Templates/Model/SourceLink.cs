using Approvals.Common.Text;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Templates.Model;

/// <summary>The link of a request, usually to its CI run. The requester chooses the URL, so the label always shows its host.</summary>
public sealed record SourceLink(string Url, string Label)
{
    /// <summary>The URL counts toward the 6,000 characters of a Discord message.</summary>
    private const int MaxUrl = 400;

    /// <summary>A Slack button has 75 characters, and a truncated host could pass for another one.</summary>
    private const int MaxHost = 64;

    /// <returns>Null if the request has no link, or if the link contains a secret or does not fit every channel.</returns>
    internal static SourceLink? Of(ApprovalRequest request)
    {
        if (request.Link is not { } link || Credentials.Mask(link) != link || !Uri.TryCreate(link, UriKind.Absolute, out var parsed))
            return null;
        // A parenthesis would end a Markdown link.
        var url = parsed.AbsoluteUri.Replace("(", "%28", StringComparison.Ordinal).Replace(")", "%29", StringComparison.Ordinal);
        var isPlainHost = parsed.UserInfo.Length == 0 && parsed.Host.Length <= MaxHost && parsed.Host.All(char.IsAscii);
        if (!isPlainHost || url.Length > MaxUrl)
            return null;
        return new SourceLink(url, "View on " + parsed.Host);
    }
}
