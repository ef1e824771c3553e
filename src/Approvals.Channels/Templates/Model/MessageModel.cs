using System.Text.Json;
using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Inputs;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using Approvals.Facts.Naming;
using Approvals.Facts.Offers;

namespace Approvals.Channels.Templates.Model;

/// <summary>
/// The variables of a template. Each public property is a variable with its name in camel case, so <c>Approval.Heading</c> is
/// <c>{{approval.heading}}</c>. Custom templates depend on these names, which docs/reference/message-templates.md describes.
/// </summary>
public sealed record MessageModel
{
    /// <summary>The usual maximum number of items in a digest. Chats that limit the size of a message get fewer.</summary>
    private const int DefaultMaxItems = 40;

    public required string Event { get; init; }

    /// <summary>A sentence about the event, without the period.</summary>
    public required string Happening { get; init; }

    public required string? ProgressLine { get; init; }

    public required DisplayTime UpdatedAt { get; init; }

    public required string? Note { get; init; }

    public required string? Problem { get; init; }

    public required bool LostVote { get; init; }

    /// <summary>True if the message asks its recipient for a vote.</summary>
    public required bool Asks { get; init; }

    public required bool Buttons { get; init; }

    /// <summary>True if Review must replace Approve.</summary>
    public required bool NeedsReview { get; init; }

    public required ApprovalModel Approval { get; init; }

    public required RecipientModel Recipient { get; init; }

    public required string? Link { get; init; }

    /// <summary>The URL of the request that superseded this one.</summary>
    public required string? Newer { get; init; }

    public required string? ChangesLink { get; init; }

    public required ConfirmLinks? Confirm { get; init; }

    public required DisplayTime? Deadline { get; init; }

    public required DecisionModel? Decision { get; init; }

    public required ResultModel? Result { get; init; }

    /// <summary>The total number of a digest's entries.</summary>
    public required int Count { get; init; }

    public required IReadOnlyList<DigestItemModel> Items { get; init; }

    public required string? MoreItems { get; init; }

    /// <param name="message">The message.</param>
    /// <param name="link">Returns the page of an approval; null when the service has no public address.</param>
    /// <param name="confirm">Links with which the recipient confirms a vote; null when there are none.</param>
    /// <param name="buttons">True when the message can have buttons to vote.</param>
    /// <param name="mostItems">The most items of a digest that fit into the message; the newest ones are shown.</param>
    /// <param name="limit">The space for the request; null for <see cref="ArtifactLimit.OfSamples"/>.</param>
    /// <param name="render">
    /// Renders the message and returns the visible text of each of its alternatives. A channel that can offer Approve must pass it.
    /// </param>
    public static MessageModel Of(
        OutgoingMessage message, Func<Guid, string?> link, ConfirmLinks? confirm = null, bool buttons = false, int mostItems = DefaultMaxItems,
        ArtifactLimit? limit = null, Func<MessageModel, IReadOnlyList<string>>? render = null,
        CancellationToken cancellationToken = default)
    {
        var names = MessageNames.Of(message);
        var content = new RequestContent(message.Approval.Request, message.Notices, Markdown.Split, message.TimeZone, cancellationToken);
        limit ??= ArtifactLimit.OfSamples;
        var approval = ApprovalModel.Of(message, content, limit, names);
        var supersededBy = (message.Approval as Approval.Decided)?.Decision.SupersededBy;
        var model = new MessageModel
        {
            Event = Word(message.Event),
            Happening = EventSentence.Of(message, names),
            ProgressLine = Model.ProgressLine.Of(message, names),
            UpdatedAt = DisplayTime.Of(message.Approval.UpdatedAt, message.TimeZone),
            Note = string.IsNullOrWhiteSpace(message.Note) ? null : message.Note,
            Problem = message.Problem,
            LostVote = message.IsAboutLostVote,
            Asks = IsVoteRequest(message),
            Buttons = buttons && message.Approval is Approval.Pending { Ready: null },
            NeedsReview = false,
            Approval = approval,
            Recipient = new RecipientModel(NameOf(message.Recipient, names), message.Recipient),
            Link = message.CanOpen ? link(message.ApprovalId) : null,
            Newer = message.CanOpen && supersededBy is { } newer ? link(newer) : null,
            ChangesLink = OffersChanges(message) && link(message.ApprovalId) is { } page ? page + "/request-changes" : null,
            Confirm = confirm,
            Deadline = (message.Approval as Approval.Pending)?.Deadline is { } deadline ? DisplayTime.Of(deadline, message.TimeZone) : null,
            Decision = DecisionModel.Of(message, names),
            Result = ResultModel.Of(message, names),
            Count = message.Digest.Count,
            Items = [.. message.Digest.TakeLast(mostItems).Select(item => ItemOf(item, link, names, message.TimeZone, cancellationToken))],
            MoreItems = message.Digest.Count > mostItems ? $"and {message.Digest.Count - mostItems} more" : null,
        };
        if (render is null || !(model.Buttons || confirm is not null))
            return model;
        var omission = render(model).Select(text => ApproveOffer.Of(content, text).Omission).FirstOrDefault(text => text is not null);
        var signInReason = SignInRule.ReviewReasonOf(message.Approval.Request);
        model = model.WithOmission(omission ?? signInReason);
        if (signInReason is null && (omission is null || limit.ApproveWhenTruncated))
            return model;
        return model with { NeedsReview = true, Confirm = confirm is null ? null : confirm with { Approve = link(message.ApprovalId) } };
    }

    /// <summary>The variables of a message that offers Review instead of Approve, for a reason that only its channel knows.</summary>
    public MessageModel WithReview(string omission) => WithOmission(omission) with { NeedsReview = true };

    /// <summary>The sentence that says what a message leaves out, if it must offer Review instead of Approve; otherwise null.</summary>
    public string? ReviewReason() => NeedsReview ? Approval.NotShown : null;

    /// <summary>
    /// Whether the message asks its recipient for a vote. This is false for the requester and for others who are only informed.
    /// </summary>
    public static bool IsVoteRequest(OutgoingMessage message)
    {
        if (message.Approval is not Approval.Pending { Ready: null }
            || message.Template is not (MessageTemplates.Requested or MessageTemplates.Reminder or MessageTemplates.Escalated))
            return false;
        return message.IsVoteRequest || !NotificationRelevance.IsOnlyInformed(message.Approval, message.Recipient);
    }

    /// <summary>A message can have many readers, so it only checks that one more rejection ends the request. The page decides.</summary>
    private static bool OffersChanges(OutgoingMessage message) =>
        message is { CanOpen: true, Approval: Approval.Pending pending }
        && pending.Votes.Count(vote => vote.Verdict == Verdict.Reject) + 1 >= pending.Request.RequireMinRejections;

    /// <summary>The recipient's name as the message shows it. For a recipient that is not a principal, the part after the colon.</summary>
    private static string NameOf(string recipient, ShownNames names) =>
        Principal.TryParse(recipient, out var principal) ? names.Text(principal) : recipient[(recipient.IndexOf(':', StringComparison.Ordinal) + 1)..];

    private MessageModel WithOmission(string? omission) =>
        this with { Approval = Approval with { NotShown = Approval.NotShown ?? omission } };

    private static DigestItemModel ItemOf(
        OutgoingMessage item, Func<Guid, string?> link, ShownNames names, NamedTimeZone zone, CancellationToken cancellationToken) =>
        new()
        {
            Event = Word(item.Event),
            Happening = EventSentence.Of(item, names),
            Asks = IsVoteRequest(item),
            Title = RequestName.Of(item.Approval).Title,
            Heading = RequestName.Of(item.Approval).Line,
            Warning = IsVoteRequest(item) ? RequestWarnings.Of(item.Approval.Request, cancellationToken) : null,
            ProgressLine = Model.ProgressLine.Of(item, names),
            Link = item.CanOpen ? link(item.ApprovalId) : null,
            Deadline = (item.Approval as Approval.Pending)?.Deadline is { } deadline ? DisplayTime.Of(deadline, zone) : null,
        };

    private static string Word(Approvals.Domain.Preferences.NotificationKind kind) => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());
}

/// <summary>
/// Describes an event in one sentence without a full stop. The sentence uses the current state of the approval, which may be later than the event. So it names
/// the newest vote, delegation or comment up to the time of the event.
/// </summary>
internal static class EventSentence
{
    private const int MaxComment = 800;

    public static string Of(OutgoingMessage message, ShownNames names)
    {
        var approval = message.Approval;
        var summary = message.Summarize();
        var until = message.EventAt ?? DateTimeOffset.MaxValue;
        return message.Event switch
        {
            NotificationKind.Requested => $"{names.Text(approval.Request.Requester)} requested approval",
            NotificationKind.StageOpened => StageOpened(approval),
            NotificationKind.VoteCast => approval.Votes.LastOrDefault(vote => vote.At <= until) is { } cast
                ? $"{names.Text(cast.By)} voted to {cast.Verdict.ToString().ToLowerInvariant()}{summary.Progress.InStage(cast.Stage)}"
                    + InputWording.ChangeBy(approval, cast)
                : "A vote was cast",
            NotificationKind.VoteRetracted => approval.RetractedBy is [.., var person] ? $"{names.Text(person)} retracted their vote" : "A vote was retracted",
            NotificationKind.Delegated => approval.Delegations.LastOrDefault(delegation => delegation.At <= until) is { } given
                ? Delegated(given, names)
                : "A vote was delegated",
            // One vote can end several delegations, and each delegator is notified of the own one.
            NotificationKind.DelegationRevoked => approval.Delegations.Where(delegation => delegation.RevokedAt <= until)
                .MaxBy(delegation => (delegation.RevokedAt, delegation.From.Text == message.Recipient)) is { } ended
                ? $"The delegation from {names.Text(ended.From)} to {names.Text(ended.To)} was revoked"
                : "A delegation was revoked",
            NotificationKind.Commented => approval.Comments.LastOrDefault(comment => comment.At <= until) is { } said
                ? $"{names.Text(said.By)} commented: {Quoted(said.Text)}"
                : "A comment was added",
            NotificationKind.Held when approval is Approval.Pending => Held(approval),
            NotificationKind.Reminder => "This request is still waiting for a decision",
            NotificationKind.Escalated => "The request was escalated",
            NotificationKind.Revoked when summary.Revocation is { } revocation => revocation.Text.ToText(names),
            NotificationKind.Decided or NotificationKind.Held => summary.LatestDecision?.Text.ToText(names) ?? "A decision was made",
            NotificationKind.ResultReported when approval is Approval.Decided { Result: { } result } =>
                ResultModel.SentenceOf(message, result, names),
            NotificationKind.Undelivered => message.Problem!,
            _ => "The request was updated",
        };
    }

    private static string Delegated(Delegation given, ShownNames names) => given.ReplacedBy is { } by
        ? $"{names.Text(by)} replaced the approver {names.Text(given.From)} with {names.Text(given.To)}"
        : $"The vote of {names.Text(given.From)} was delegated to {names.Text(given.To)}";

    private static string Held(Approval approval) => approval.Ready?.Grounds.Cause == Cause.Timeout
        ? "Nobody objected before the deadline, so the request will be approved after its hold"
        : "The request was put on hold";

    private static string StageOpened(Approval approval)
    {
        // The first stage opens with the request, so this event means that a ready request has returned to it.
        if (approval.Stage == 0)
            return "The request needs votes again";
        var opened = approval.OpenStage.Name is { } stage ? $"The {stage} stage is now open" : $"Stage {approval.Stage + 1} is now open";
        var followsSilence = approval.SilentStages?.Stages.Contains(approval.Stage - 1) == true;
        return followsSilence ? $"{opened}, because nobody objected in the previous stage before its deadline" : opened;
    }

    /// <summary>Quotes a text without its last full stop, because the full stop of the sentence follows.</summary>
    private static string Quoted(string text)
    {
        var line = TextLimit.Cut(SafeText.Line(Credentials.Mask(text)), MaxComment);
        return $"\u201c{(line.EndsWith('.') && !line.EndsWith("..", StringComparison.Ordinal) ? line[..^1] : line)}\u201d";
    }
}
