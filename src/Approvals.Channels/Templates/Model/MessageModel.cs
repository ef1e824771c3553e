using System.Text.Json;
using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Inputs;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using Approvals.Facts.Naming;
using Approvals.Facts.Offers;

namespace Approvals.Channels.Templates.Model;

/// <summary>
/// The variables of templates, which docs/reference/message-templates.md describes. A template can use only these names and values.
/// A variable without a value is null, so that a template can test it with <c>{{#if decision}}</c>,
/// while an unknown name is an error.
/// </summary>
public static class MessageModel
{
    /// <summary>The usual maximum number of items in a digest. Chats that limit the size of a message get fewer.</summary>
    private const int DefaultMaxItems = 40;

    /// <param name="message">The message.</param>
    /// <param name="link">Returns the page of an approval; null when the service has no public address.</param>
    /// <param name="confirm">Links with which the recipient confirms a vote; null when there are none.</param>
    /// <param name="buttons">True when the message can have buttons to vote.</param>
    /// <param name="mostItems">The most items of a digest that fit into the message; the newest ones are shown.</param>
    /// <param name="limit">The space for the request; null for <see cref="ArtifactLimit.OfSamples"/>.</param>
    /// <param name="render">
    /// Renders the message and returns the visible text of each of its alternatives. A channel that can offer Approve must pass it.
    /// </param>
    public static IReadOnlyDictionary<string, object?> Of(
        OutgoingMessage message, Func<Guid, string?> link, ConfirmLinks? confirm = null, bool buttons = false, int mostItems = DefaultMaxItems,
        ArtifactLimit? limit = null, Func<IReadOnlyDictionary<string, object?>, IReadOnlyList<string>>? render = null,
        CancellationToken cancellationToken = default)
    {
        var names = MessageNames.Of(message);
        var content = new RequestContent(message.Approval.Request, message.Notices, Markdown.Split, message.TimeZone, cancellationToken);
        limit ??= ArtifactLimit.OfSamples;
        var approval = ApprovalModel.Of(message, content, limit, names);
        var supersededBy = (message.Approval as Approval.Decided)?.Decision.SupersededBy;
        var model = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["event"] = Word(message.Event),
            ["happening"] = EventSentence.Of(message, names),
            ["progressLine"] = ProgressLine.Of(message, names),
            ["updatedAt"] = DisplayTime.Of(message.Approval.UpdatedAt, message.TimeZone),
            ["note"] = string.IsNullOrWhiteSpace(message.Note) ? null : message.Note,
            ["problem"] = message.Problem,
            ["lostVote"] = message.IsAboutLostVote,
            ["asks"] = IsVoteRequest(message),
            ["buttons"] = buttons && message.Approval is Approval.Pending { Ready: null },
            ["needsReview"] = false,
            ["approval"] = approval,
            ["recipient"] = new Dictionary<string, object?>(StringComparer.Ordinal) { ["name"] = NameOf(message.Recipient, names), ["principal"] = message.Recipient },
            ["link"] = message.CanOpen ? link(message.ApprovalId) : null,
            ["newer"] = message.CanOpen && supersededBy is { } newer ? link(newer) : null,
            ["changesLink"] = OffersChanges(message) && link(message.ApprovalId) is { } page ? page + "/request-changes" : null,
            ["confirm"] = confirm is null ? null : ConfirmOf(confirm.Approve, confirm.Reject),
            ["deadline"] = (message.Approval as Approval.Pending)?.Deadline is { } deadline ? DisplayTime.Of(deadline, message.TimeZone) : null,
            ["decision"] = DecisionModel.Of(message, names),
            ["result"] = ResultModel.Of(message, names),
            ["count"] = message.Digest.Count,
            ["items"] = message.Digest.TakeLast(mostItems)
                .Select(item => ItemOf(item, link, names, message.TimeZone, cancellationToken)).ToList<object?>(),
            ["moreItems"] = message.Digest.Count > mostItems ? $"and {message.Digest.Count - mostItems} more" : null,
        };
        if (render is null || !(model["buttons"] is true || confirm is not null))
            return model;
        var omission = render(model).Select(text => ApproveOffer.Of(content, text).Omission).FirstOrDefault(text => text is not null);
        var signInReason = SignInRule.ReviewReasonOf(message.Approval.Request);
        approval["notShown"] ??= omission ?? signInReason;
        if (signInReason is null && (omission is null || limit.ApproveWhenTruncated))
            return model;
        model["needsReview"] = true;
        model["confirm"] = confirm is null ? null : ConfirmOf(link(message.ApprovalId), confirm.Reject);
        return model;
    }

    /// <summary>The variables of a message that offers Review instead of Approve, for a reason that only its channel knows.</summary>
    public static IReadOnlyDictionary<string, object?> WithReview(IReadOnlyDictionary<string, object?> model, string omission)
    {
        var approval = new Dictionary<string, object?>((IReadOnlyDictionary<string, object?>)model["approval"]!, StringComparer.Ordinal);
        approval["notShown"] ??= omission;
        return new Dictionary<string, object?>(model, StringComparer.Ordinal) { ["approval"] = approval, ["needsReview"] = true };
    }

    /// <summary>The sentence that says what a message leaves out, if it must offer Review instead of Approve; otherwise null.</summary>
    public static string? OmissionOf(IReadOnlyDictionary<string, object?> model) =>
        model["needsReview"] is true ? (string?)((IReadOnlyDictionary<string, object?>)model["approval"]!)["notShown"] : null;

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

    private static Dictionary<string, object?> ConfirmOf(string? approve, string reject) =>
        new(StringComparer.Ordinal) { ["approve"] = approve, ["reject"] = reject };

    private static Dictionary<string, object?> ItemOf(
        OutgoingMessage item, Func<Guid, string?> link, ShownNames names, NamedTimeZone zone, CancellationToken cancellationToken) =>
        new(StringComparer.Ordinal)
        {
            ["event"] = Word(item.Event),
            ["happening"] = EventSentence.Of(item, names),
            ["asks"] = IsVoteRequest(item),
            ["title"] = RequestName.Of(item.Approval).Title,
            ["heading"] = RequestName.Of(item.Approval).Line,
            ["warning"] = IsVoteRequest(item) ? RequestWarnings.Of(item.Approval.Request, cancellationToken) : null,
            ["progressLine"] = ProgressLine.Of(item, names),
            ["link"] = item.CanOpen ? link(item.ApprovalId) : null,
            ["deadline"] = (item.Approval as Approval.Pending)?.Deadline is { } deadline ? DisplayTime.Of(deadline, zone) : null,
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

/// <summary>The variables about an approval, as docs/reference/message-templates.md describes them.</summary>
internal static class ApprovalModel
{
    private const int MaxGroupName = 100;
    private const int ShortestWarning = 600;

    /// <summary>The characters of a description that doesn't fit.</summary>
    private const int StartOfDescription = 1_200;

    public static Dictionary<string, object?> Of(OutgoingMessage message, RequestContent content, ArtifactLimit limit, ShownNames names)
    {
        var approval = message.Approval;
        var request = approval.Request;
        var summary = message.Summarize();
        var progress = summary.Progress;
        var artifacts = MessageArtifacts.Of(content, limit);
        var (facts, moreFacts) = MessageFacts.First(content, withArtifacts: true);
        var (values, moreValues) = MessageFacts.First(content, withArtifacts: false);
        var (valueGroups, omittedValues) = MessageFacts.All(content, limit);
        var changes = MessageChanges.Of(content, limit);
        var (otherGroups, omittedOthers) = changes is null
            ? (valueGroups, omittedValues)
            : MessageFacts.All(content, limit, withChanges: false);
        var name = MessageVerification.Quote(RequestName.Of(approval));
        return new(StringComparer.Ordinal)
        {
            ["id"] = approval.Id.ToString(),
            ["revision"] = approval.Revision,
            ["status"] = ApprovalView.StatusOf(approval).ToString().ToLowerInvariant(),
            ["title"] = name.Title,
            ["heading"] = name.Line,
            ["description"] = string.IsNullOrWhiteSpace(request.Description) ? null : Credentials.Mask(request.Description).TrimEnd().TrimStart('\r', '\n'),
            ["descriptionLimit"] = Math.Max(StartOfDescription, content.Description.Length <= limit.Characters ? limit.Characters : 0),
            ["requester"] = names.Text(request.Requester),
            ["startedBy"] = OriginText.StarterOf(request, names),
            ["starters"] = approval is Approval.Pending ? StartersView.SummaryOf(request) : null,
            ["verified"] = MessageVerification.Of(content.Facts.Verified, limit),
            ["warnings"] = content.RequestWarnings.Select(warning => CutWarning(warning, limit)).ToList<object?>(),
            ["policy"] = OriginText.RulesOf(request),
            ["workflow"] = request.WorkflowId,
            ["priority"] = request.Priority.ToString().ToLowerInvariant(),
            ["urgent"] = request.Priority >= Priority.High,
            ["critical"] = request.Priority == Priority.Critical,
            ["stage"] = request.Stages.Count > 1 ? StageOf(approval) : null,
            ["approved"] = progress.Quorum.Approved,
            ["required"] = progress.Quorum.Required,
            ["progress"] = progress.Count,
            ["waitingOn"] = ProgressLine.WaitingOn(progress, names),
            ["source"] = SourceLink.Of(request),
            ["timeout"] = summary.AtDeadline(WithPlainGroups(message.Forecast), withNames: false).ToString(),
            ["needsInputs"] = new VoteForm(approval).IsNeeded,
            ["facts"] = facts,
            ["moreFacts"] = moreFacts,
            ["values"] = values,
            ["moreValues"] = moreValues,
            ["valueGroups"] = valueGroups,
            ["omittedValues"] = omittedValues,
            ["changes"] = changes,
            ["otherValueGroups"] = otherGroups,
            ["omittedOtherValues"] = omittedOthers,
            ["artifacts"] = artifacts.Items,
            ["notShown"] = artifacts.NotShown,
        };
    }

    /// <summary>A warning can quote a long comment. A message that has to cut it offers Review.</summary>
    private static string CutWarning(string warning, ArtifactLimit limit) =>
        TextLimit.Cut(warning, Math.Clamp(limit.Characters, ShortestWarning, limit.Warning), LengthWithEntities);

    /// <summary>Some receivers count <c>&amp;</c>, <c>&lt;</c> and <c>&gt;</c> in their escaped form.</summary>
    private static int LengthWithEntities(string text) => text.Sum(character => character switch
    {
        '&' => "&amp;".Length,
        '<' or '>' => "&lt;".Length,
        _ => 1,
    });

    private static Dictionary<string, object?> StageOf(Approval approval) => new(StringComparer.Ordinal)
    {
        ["name"] = approval.OpenStage.Name ?? $"stage {approval.Stage + 1}",
        ["number"] = approval.Stage + 1,
        ["of"] = approval.Request.Stages.Count,
    };

    /// <summary>Templates put the forecast into chat markup, where a group name could be a link or a mention.</summary>
    private static SilenceOutcome? WithPlainGroups(SilenceOutcome? forecast) =>
        forecast is null || forecast.Groups.All(IsPlain) ? forecast : forecast with { Groups = [] };

    private static bool IsPlain(Principal group) =>
        group.Name.Length <= MaxGroupName && group.Name.All(letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-' or '_' or '.');
}
