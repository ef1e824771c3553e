using System.Text;
using Approvals.Channels.Minimal;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;

namespace Approvals.Channels.Teams;

/// <summary>
/// Posts cards to Teams channels through workflows. A workflow returns no reference, so a card cannot be updated, and the decision is a new card.
/// </summary>
public sealed class TeamsChannel(ChatWebhooks webhooks, TemplateStore templates, PublicLinks links, IHttpClientFactory http, TimeProvider time) : IChannel
{
    /// <summary>The most items of a digest. Fewer are shown where the texts are so long that the card would be too large.</summary>
    private const int MaxItems = 10;

    private readonly HttpClient client = http.CreateChannelClient();

    public string Name => TeamsChannelType.ChannelName;

    public IReadOnlyList<string> DestinationsOf(Recipient recipient) => webhooks.DestinationsOf(recipient);

    public string? AddressOf(string destination) => webhooks.UrlOf(destination)?.AbsoluteUri;

    public async Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        if (message.UpdateOnly)
            return new SendResult.Delivered();
        if (webhooks.UrlOf(message.Destination) is not { } url)
            return ChatWebhooks.Removed;
        var card = MinimalMessage.Render(message, links, TeamsMinimalMessage.Write, () => Write(message, cancellationToken));
        using var content = new StringContent(card, Encoding.UTF8, "application/json");
        using var response = await client.PostAsync(url, content, cancellationToken);
        return TeamsStatusClassifier.Classify((int)response.StatusCode, HttpRetry.DelayOf(response, time.GetUtcNow()));
    }

    private string Write(OutgoingMessage message, CancellationToken cancellationToken)
    {
        for (var items = MaxItems; ; items /= 2)
        {
            var card = ArtifactLimit.For(Name).Fit(
                limit => templates.Render(
                    TeamsChannelType.Json, message.Template, MessageModel.Of(message, links.Approval, mostItems: items, limit: limit, cancellationToken: cancellationToken)),
                json => message.Digest.Count > 0 || TeamsCardSize.Fits(json));
            if (TeamsCardSize.Fits(card))
                return card;
            if (message.Digest.Count == 0 || items == 1)
                return TeamsCardSize.Shorten(card, links.PageOf(message));
        }
    }
}
