using Approvals.Channels.Minimal;
using Approvals.Domain;
using Approvals.Domain.Notifications;

namespace Approvals.Channels.Slack;

/// <summary>Notifies people in Slack, and updates the message about an approval when the approval changes or is decided.</summary>
public sealed class SlackChannel(SlackOptions options, SlackUserDirectory directory, SlackMessenger messenger) : IAnnouncementChannel
{
    public string Name => SlackChannelType.ChannelName;

    /// <summary>True with a bot token. A message of an incoming webhook cannot be updated, because Slack returns no reference to it.</summary>
    public bool CorrectsMessages => options.BotToken is not null;

    public IReadOnlyList<string> DestinationsOf(Recipient recipient) => SlackDestination.Of(recipient, options);

    public string? AddressOf(string destination) => destination == SlackDestination.Webhook ? options.WebhookUrl?.AbsoluteUri : null;

    public async Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        try
        {
            return message.Destination == SlackDestination.Webhook
                ? await ToWebhookAsync(message, cancellationToken)
                : await ToConversationAsync(message, cancellationToken);
        }
        catch (SlackException refused)
        {
            return refused.ToResult();
        }
    }

    public async Task<SendResult> SendAnnouncementAsync(OutgoingAnnouncement announcement, CancellationToken cancellationToken)
    {
        try
        {
            var channel = announcement.Destination == SlackDestination.Webhook
                ? null
                : await ChannelOfAsync(announcement.Destination, cancellationToken);
            await messenger.PostAnnouncementAsync(channel, announcement, cancellationToken);
            return new SendResult.Delivered();
        }
        catch (SlackException refused)
        {
            return refused.ToResult();
        }
    }

    /// <summary>Posts to the incoming webhook. A request to update an earlier message does nothing, because the webhook cannot do it.</summary>
    private async Task<SendResult> ToWebhookAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        if (!message.UpdateOnly)
            await messenger.ToWebhookAsync(message, cancellationToken);
        return new SendResult.Delivered();
    }

    private async Task<SendResult> ToConversationAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        var earlier = message.Digest.Count == 0 ? SlackReference.ListOf(message.Reference) : [];
        if (message.UpdateOnly)
            return await CorrectAsync(earlier, message, cancellationToken);
        var channel = await ChannelOfAsync(message.Destination, cancellationToken);
        if (earlier.Count > 0 && message.Template == MessageTemplates.Reminder)
        {
            try
            {
                // The reminder has no buttons, because the first message keeps them and will show the outcome.
                await messenger.PostAsync(channel, message, buttons: false, earlier[0], cancellationToken);
                return new SendResult.Delivered(message.Reference);
            }
            catch (SlackException refused) when (SlackStatusClassifier.IsAboutThread(refused.Error))
            {
                // The person must be reminded all the same, so the reminder becomes a message of its own.
            }
        }

        var posted = await messenger.PostAsync(channel, message, buttons: true, thread: null, cancellationToken);
        if (message.Template == MessageTemplates.Failed)
            return new SendResult.Delivered(FailureMessages.Add(message.Reference, posted));
        // News asks for no vote, so the earlier message keeps its buttons and will show the outcome. The same holds for a digest, which is about several
        // approvals.
        if (message.Template is MessageTemplates.Progress or MessageTemplates.Undelivered or MessageTemplates.Digest
            or MessageTemplates.Decided)
            return new SendResult.Delivered(message.Reference);
        return new SendResult.Delivered(string.Join(',', (await TakeButtonsAsync(earlier, message, cancellationToken)).Prepend(posted)));
    }

    /// <summary>Shows the present state in the messages about votes and failures. Only the first may have buttons.</summary>
    private async Task<SendResult> CorrectAsync(IReadOnlyList<SlackReference> asking, OutgoingMessage message, CancellationToken cancellationToken)
    {
        SendResult? refusal = null;
        foreach (var card in asking)
        {
            var isFirst = card == asking[0];
            var showsState = isFirst || message.Approval is Approval.Decided;
            await UpdateAsync(card, showsState ? SlackMessenger.PresentStateOf(message) : SlackMessenger.NewsOf(message), buttons: isFirst);
        }

        foreach (var failure in FailureMessages.In(message.Reference))
            await UpdateAsync(failure, FailureMessages.PresentStateOf(message), buttons: false);
        return refusal ?? new SendResult.Delivered(message.Reference);

        async Task UpdateAsync(SlackReference card, OutgoingMessage content, bool buttons)
        {
            try
            {
                await messenger.UpdateAsync(card, content, buttons, cancellationToken);
            }
            catch (SlackException refused) when (!SlackStatusClassifier.IsAboutEarlierMessage(refused.Error))
            {
                refusal = refusal as SendResult.TryLater ?? refused.ToResult();
            }
        }
    }

    /// <summary>Removes the buttons of the earlier messages, because the new one has them.</summary>
    /// <returns>The messages that kept their buttons, so that the next update corrects them too.</returns>
    private async Task<IReadOnlyList<SlackReference>> TakeButtonsAsync(
        IReadOnlyList<SlackReference> earlier, OutgoingMessage message, CancellationToken cancellationToken)
    {
        var unchanged = new List<SlackReference>();
        foreach (var card in earlier)
        {
            try
            {
                await messenger.UpdateAsync(card, SlackMessenger.NewsOf(message), buttons: false, cancellationToken);
            }
            catch (Exception failure) when (failure is SlackException or HttpRequestException or OperationCanceledException or RenderingException)
            {
                // The new message is posted, and a repeat would post it again.
                if (failure is not SlackException refused || refused.ToResult() is SendResult.TryLater)
                    unchanged.Add(card);
            }
        }

        return unchanged;
    }

    private async Task<string> ChannelOfAsync(string destination, CancellationToken cancellationToken) =>
        SlackDestination.ChannelIn(destination)
        ?? await directory.ConversationWithAsync(SlackDestination.AddressIn(destination) ?? destination, cancellationToken);
}
