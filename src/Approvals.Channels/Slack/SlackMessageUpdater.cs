using Approvals.Application.Deliveries;
using Approvals.Application.Holds;
using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Application.Silence;
using Approvals.Application.Timers;
using Approvals.Channels.Templates.Model;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Facts.Notices;

namespace Approvals.Channels.Slack;

/// <summary>Updates a message in Slack to the current state of its approval.</summary>
public sealed class SlackMessageUpdater(
    SlackMessenger messenger, DeliveryPlanner planner, MemberRecipients members, IApprovalReader reader, IDisplayNames displayNames,
    DatabaseClock clock, RequestNoticeReader notices, DeadlineForecasts? forecasts = null, FreezeCache? freezes = null)
{
    private const int MaxRounds = 3;

    /// <summary>
    /// Updates the message. After each update we read the approval again, because a decision may have been made in between, and our older state may
    /// have overwritten the dispatcher's update for that decision.
    /// </summary>
    public async Task RefreshAsync(SlackInteraction interaction, Principal person, CancellationToken cancellationToken)
    {
        var message = interaction.Question.Message;
        var id = interaction.Question.Approval;
        var shown = 0;
        for (var round = 0; round < MaxRounds && await reader.FindAsync(id, cancellationToken) is { } approval && approval.Version != shown; round++)
        {
            var access = message.IsPrivate ? await members.CheckUpdateAsync(approval, person, cancellationToken) : null;
            // A user who has left the group must not get the current state by clicking an old button.
            if (access is { SeesContent: false })
                return;
            var isAsked = access?.CanVote ?? planner.IsAsked(approval, person.Text);
            var card = await CardOf(approval, person, message.IsPrivate, isAsked).WithDisplayNamesAsync(displayNames, cancellationToken);
            card = await card.WithForecastAsync(forecasts, cancellationToken);
            await UpdateAsync(interaction, await card.WithNoticesAsync(notices, cancellationToken), cancellationToken);
            shown = approval.Version;
        }
    }

    /// <summary>What has happened around a request, for the dialog of a person who has clicked Approve.</summary>
    public Task<IReadOnlyList<RequestNotice>> ReadNoticesAsync(Approval approval, Caller caller, CancellationToken cancellationToken) =>
        notices.ReadAsync(approval, caller, cancellationToken);

    /// <summary>The line of progress that the message of a pending request shows.</summary>
    public async Task<string> ReadProgressAsync(Approval approval, Principal person, Hold? checkedHold, CancellationToken cancellationToken)
    {
        var card = await CardOf(approval, person, isPrivate: true, isAsked: true).WithDisplayNamesAsync(displayNames, cancellationToken);
        return ProgressLine.Of(card, MessageNames.Of(card), checkedHold)!;
    }

    /// <inheritdoc cref="SlackMessenger.OffersApprove"/>
    public bool OffersApprove(Approval approval, Principal person, CancellationToken cancellationToken) =>
        messenger.OffersApprove(CardOf(approval, person, isPrivate: true, isAsked: true), cancellationToken);

    private async Task UpdateAsync(SlackInteraction interaction, OutgoingMessage card, CancellationToken cancellationToken)
    {
        try
        {
            await messenger.UpdateAsync(interaction.Question.Message, card, buttons: true, cancellationToken, isUrgent: true);
        }
        catch (SlackException refused)
            when (interaction.ResponseUrl is { } url && refused.ToResult() is SendResult.TryLater { IsRateLimited: true })
        {
            await messenger.ReplaceAsync(url, card, cancellationToken);
        }
    }

    private OutgoingMessage CardOf(Approval approval, Principal person, bool isPrivate, bool isAsked)
    {
        var (recipient, destination) = isPrivate ? (person.Text, SlackDestination.Person + person.Name) : ("", "");
        var message = new OutgoingMessage
        {
            Id = approval.Id,
            ApprovalId = approval.Id,
            Version = approval.Version,
            Event = NotificationKind.Requested,
            Template = MessageTemplates.Requested,
            Recipient = recipient,
            Destination = destination,
            Approval = freezes is null ? approval : approval.Under(freezes.Current),
            Now = clock.Now,
            Reference = null,
            Digest = [],
        };
        return SlackMessenger.PresentStateOf(message with { IsVoteRequest = isAsked });
    }
}
