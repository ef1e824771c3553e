using System.Text.Json.Nodes;
using Approvals.Channels.Minimal;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Channels.Slack;

/// <summary>Writes messages with the templates, and posts and updates them in Slack.</summary>
public sealed class SlackMessenger(SlackOptions options, ChannelsOptions channels, SlackApi api, TemplateStore templates, PublicLinks links)
{
    /// <summary>
    /// The most items of a digest. Slack refuses a message whose blocks have more than about 13,000 characters together (<c>msg_blocks_too_long</c>).
    /// </summary>
    private const int MaxItems = 15;

    /// <summary>The most characters of JSON that stay below the same limit.</summary>
    private const int MaxLength = 13_000;

    private static readonly string[] VoteRequests = [MessageTemplates.Requested, MessageTemplates.Reminder, MessageTemplates.Escalated];

    private readonly ShownCards shown = new();

    /// <summary>
    /// The content that an earlier message should have now: the outcome, the request, or the progress for a person who cannot vote any more.
    /// </summary>
    /// <param name="message">A message to the destination of the earlier one, with the present state of the approval.</param>
    public static OutgoingMessage PresentStateOf(OutgoingMessage message)
    {
        var (approval, recipient) = (message.Approval, message.Recipient);
        if (approval is Approval.Decided)
            return message with { Event = NotificationKind.Decided, Template = MessageTemplates.Decided };
        if (approval.Ready is not null)
            return NewsOf(message) with { Event = NotificationKind.Held };
        var hasVoted = Principal.TryParse(recipient, out var person) && approval.VoteOf(person) is not null;
        return IsShared(message) || message.IsVoteRequest || !hasVoted && NotificationRelevance.IsOnlyInformed(approval, recipient)
            ? message with { Event = NotificationKind.Requested, Template = MessageTemplates.Requested }
            : NewsOf(message) with { Event = LatestEventOf(approval) };
    }

    private static NotificationKind LatestEventOf(Approval approval)
    {
        if (approval.SilentStages is { } silent && approval.Votes.All(vote => vote.At < silent.LastAt))
            return NotificationKind.StageOpened;
        return approval.Votes.Count > 0 ? NotificationKind.VoteCast : NotificationKind.Requested;
    }

    /// <summary>The message without the question, for a place that has a newer message with the buttons.</summary>
    public static OutgoingMessage NewsOf(OutgoingMessage message) => message with { Template = MessageTemplates.Progress };

    /// <summary>Writes the JSON of a message.</summary>
    /// <param name="buttons">True when the message may have buttons; they appear only when somebody who reads it can vote.</param>
    /// <param name="isBuiltIn">Whether to use the built-in template also where the operator has another.</param>
    public string Write(OutgoingMessage message, bool buttons, bool isBuiltIn = false, CancellationToken cancellationToken = default) =>
        MinimalMessage.Render(message, links, SlackMinimalMessage.Write, () =>
            WriteFull(message, buttons && options.TakesDecisions && MayDecide(message), isBuiltIn, cancellationToken).Json);

    /// <summary>
    /// Whether any message that asks for a vote can offer Approve. An older message can still have the button.
    /// </summary>
    public bool OffersApprove(OutgoingMessage message, CancellationToken cancellationToken) => channels.ApproveWhenTruncated
        || VoteRequests.Any(template =>
            !WriteFull(message with { Template = template }, buttons: true, isBuiltIn: false, cancellationToken).NeedsReview);

    private (string Json, bool NeedsReview) WriteFull(
        OutgoingMessage message, bool buttons, bool isBuiltIn, CancellationToken cancellationToken)
    {
        var omission = !buttons || SlackInputs.Fit(new VoteForm(message.Approval)) ? null : "Not shown here: the full text of the inputs.";
        return ArtifactLimit.For(SlackChannelType.ChannelName, channels.ApproveWhenTruncated).Fit(
            limit =>
            {
                var model = MessageModel.Of(
                    message, links.Approval, buttons: buttons, mostItems: limit.ItemsOf(MaxItems), limit: limit,
                    render: draft => [SlackContent.TextOf(Render(draft))], cancellationToken: cancellationToken);
                if (omission is not null && model.Buttons)
                    model = model.WithReview(omission);
                return (Json: SlackContent.WithReview(Render(model), model), model.NeedsReview);
            },
            written => written.Json.Length <= MaxLength);

        string Render(MessageModel model) => isBuiltIn
            ? TemplateStore.RenderBuiltIn(SlackChannelType.Json, message.Template, model)
            : templates.Render(SlackChannelType.Json, message.Template, model);
    }

    public Task ToWebhookAsync(OutgoingMessage message, CancellationToken cancellationToken) =>
        api.PostToWebhookAsync(Write(message, buttons: false, cancellationToken: cancellationToken), cancellationToken);

    /// <summary>Posts a message.</summary>
    /// <param name="thread">The message to reply to in a thread; null for a message of its own.</param>
    /// <returns>The reference of the new message.</returns>
    /// <exception cref="SlackException">Slack refused the message.</exception>
    public async Task<SlackReference> PostAsync(string channel, OutgoingMessage message, bool buttons, SlackReference? thread, CancellationToken cancellationToken)
    {
        var body = BodyOf(channel, Write(message, buttons, cancellationToken: cancellationToken));
        body["unfurl_links"] = false;
        body["unfurl_media"] = false;
        // With this id the workspace can recognise a message that was sent twice.
        body["metadata"] = new JsonObject { ["event_type"] = "approvals_message", ["event_payload"] = new JsonObject { ["id"] = message.Id.ToString() } };
        if (thread is not null)
        {
            body["thread_ts"] = thread.Ts;
            body["reply_broadcast"] = true;
        }

        var answer = await api.PostAsync("chat.postMessage", body, cancellationToken);
        return new(answer.GetProperty("channel").GetString()!, answer.GetProperty("ts").GetString()!);
    }

    /// <param name="channel">Null for the incoming webhook.</param>
    /// <exception cref="SlackException">Slack refused the message.</exception>
    public Task PostAnnouncementAsync(string? channel, OutgoingAnnouncement announcement, CancellationToken cancellationToken)
    {
        if (channel is null)
            return api.PostToWebhookAsync(SlackAnnouncement.Write(announcement), cancellationToken);
        var body = BodyOf(channel, SlackAnnouncement.Write(announcement));
        body["unfurl_links"] = false;
        return api.PostAsync("chat.postMessage", body, cancellationToken);
    }

    /// <summary>Replaces the content of a message.</summary>
    /// <exception cref="SlackException">Slack refused the update.</exception>
    /// <param name="isUrgent">True if the reader has just clicked the message.</param>
    public async Task UpdateAsync(
        SlackReference at, OutgoingMessage message, bool buttons, CancellationToken cancellationToken, bool isUrgent = false)
    {
        var json = Write(message, buttons, cancellationToken: cancellationToken);
        if (shown.Has(at, message.Approval.Version, json))
            return;
        try
        {
            await api.PostAsync("chat.update", UpdateOf(at, json), cancellationToken, isUrgent);
        }
        catch (SlackException refused) when (refused.Error == "block_mismatch")
        {
            // An operator's template may lack rich text where the message has it. Without an update the message would go on asking for a vote.
            var builtIn = Write(message, buttons, isBuiltIn: true, cancellationToken);
            await api.PostAsync("chat.update", UpdateOf(at, builtIn), cancellationToken, isUrgent);
        }

        shown.Remember(at, message.Approval.Version, json);
    }

    /// <summary>Replaces a message through the URL of a click, which is not subject to the limit of <c>chat.update</c>.</summary>
    /// <exception cref="SlackException">Slack refused the update.</exception>
    public Task ReplaceAsync(Uri responseUrl, OutgoingMessage message, CancellationToken cancellationToken)
    {
        var body = JsonNode.Parse(Write(message, buttons: true, cancellationToken: cancellationToken))!.AsObject();
        body["replace_original"] = true;
        body["parse"] = "none";
        body["link_names"] = false;
        return api.PostToUrlAsync(responseUrl, body.ToJsonString(), cancellationToken);
    }

    /// <summary>
    /// Whether somebody who reads the message can vote. Nobody can where only the role approver allows a vote, because Slack does not prove that role and
    /// the votes would be refused. With <see cref="SlackOptions.MembersAreApprovers"/> every member has the role.
    /// </summary>
    private bool MayDecide(OutgoingMessage message)
    {
        var approval = message.Approval;
        if (IsShared(message))
            return options.MembersAreApprovers || InboxRow.Of(approval).Any(row => row.Open && row.Principal != InboxRow.Anyone);
        return MessageModel.IsVoteRequest(message)
            || options.MembersAreApprovers && approval.OpenStage.Rules.Any(rule => rule.IsAnyone)
                && !approval.Request.KeepsFromDeciding(message.Recipient);
    }

    private static bool IsShared(OutgoingMessage message) => SlackDestination.AddressIn(message.Destination) is null;

    private static JsonObject UpdateOf(SlackReference at, string message)
    {
        var body = BodyOf(at.Channel, message);
        body["ts"] = at.Ts;
        return body;
    }

    private static JsonObject BodyOf(string channel, string message)
    {
        var body = JsonNode.Parse(message)!.AsObject();
        body["channel"] = channel;
        // Slack must not turn names and addresses in the text into mentions and links. Only the templates write these.
        body["parse"] = "none";
        body["link_names"] = false;
        return body;
    }
}
