using System.Text.Json;
using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using Approvals.Facts.Naming;
using Approvals.Facts.Offers;

namespace Approvals.Channels.Templates.Model;

/// <summary>The variables about an approval, as docs/reference/message-templates.md describes them.</summary>
public sealed record ApprovalModel
{
    private const int MaxGroupName = 100;
    private const int ShortestWarning = 600;

    /// <summary>The characters of a description that doesn't fit.</summary>
    private const int StartOfDescription = 1_200;

    public required string Id { get; init; }

    public required int Revision { get; init; }

    public required string Status { get; init; }

    public required string Title { get; init; }

    /// <summary>The request's name, which includes its title, mark, service and commit subject.</summary>
    public required string Heading { get; init; }

    public required string? Description { get; init; }

    public required int DescriptionLimit { get; init; }

    public required string Requester { get; init; }

    public required string? StartedBy { get; init; }

    /// <summary>The users who are excluded from voting.</summary>
    public required string? Starters { get; init; }

    public required VerifiedModel? Verified { get; init; }

    public required IReadOnlyList<string> Warnings { get; init; }

    public required string? Policy { get; init; }

    public required string? Workflow { get; init; }

    public required string Priority { get; init; }

    public required bool Urgent { get; init; }

    public required bool Critical { get; init; }

    /// <summary>Null if the request has only one stage.</summary>
    public required StageModel? Stage { get; init; }

    public required int Approved { get; init; }

    public required int Required { get; init; }

    public required string Progress { get; init; }

    public required string? WaitingOn { get; init; }

    public required SourceLink? Source { get; init; }

    /// <summary>The result at the deadline.</summary>
    public required string Timeout { get; init; }

    public required bool NeedsInputs { get; init; }

    /// <summary>Like <see cref="Values"/>, with the start of each artifact.</summary>
    public required IReadOnlyList<ValueLine> Facts { get; init; }

    public required string? MoreFacts { get; init; }

    /// <summary>Up to eight context values.</summary>
    public required IReadOnlyList<ValueLine> Values { get; init; }

    public required string? MoreValues { get; init; }

    /// <summary>All context values that fit, in lists of ten.</summary>
    public required IReadOnlyList<IReadOnlyList<ValueLine>> ValueGroups { get; init; }

    public required string? OmittedValues { get; init; }

    public required IReadOnlyList<ChangeModel>? Changes { get; init; }

    /// <summary>Like <see cref="ValueGroups"/>, without the lines of <see cref="Changes"/>.</summary>
    public required IReadOnlyList<IReadOnlyList<ValueLine>> OtherValueGroups { get; init; }

    public required string? OmittedOtherValues { get; init; }

    public required IReadOnlyList<ArtifactModel> Artifacts { get; init; }

    /// <summary>A sentence about what the message leaves out.</summary>
    public required string? NotShown { get; init; }

    internal static ApprovalModel Of(OutgoingMessage message, RequestContent content, ArtifactLimit limit, ShownNames names)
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
        return new ApprovalModel
        {
            Id = approval.Id.ToString(),
            Revision = approval.Revision,
            Status = ApprovalView.StatusOf(approval).ToString().ToLowerInvariant(),
            Title = name.Title,
            Heading = name.Line,
            Description = DescriptionOf(request),
            DescriptionLimit = Math.Max(StartOfDescription, content.Description.Length <= limit.Characters ? limit.Characters : 0),
            Requester = names.Text(request.Requester),
            StartedBy = OriginText.StarterOf(request, names),
            Starters = approval is Approval.Pending ? StartersView.SummaryOf(request) : null,
            Verified = MessageVerification.Of(content.Facts.Verified, limit),
            Warnings = [.. content.RequestWarnings.Select(warning => CutWarning(warning, limit))],
            Policy = OriginText.RulesOf(request),
            Workflow = request.WorkflowId,
            Priority = request.Priority.ToString().ToLowerInvariant(),
            Urgent = request.Priority >= Domain.Requests.Priority.High,
            Critical = request.Priority == Domain.Requests.Priority.Critical,
            Stage = request.Stages.Count > 1 ? StageOf(approval) : null,
            Approved = progress.Quorum.Approved,
            Required = progress.Quorum.Required,
            Progress = progress.Count,
            WaitingOn = ProgressLine.WaitingOn(progress, names),
            Source = SourceLink.Of(request),
            Timeout = summary.AtDeadline(WithPlainGroups(message.Forecast), withNames: false).ToString(),
            NeedsInputs = new VoteForm(approval).IsNeeded,
            Facts = facts,
            MoreFacts = moreFacts,
            Values = values,
            MoreValues = moreValues,
            ValueGroups = valueGroups,
            OmittedValues = omittedValues,
            Changes = changes,
            OtherValueGroups = otherGroups,
            OmittedOtherValues = omittedOthers,
            Artifacts = artifacts.Items,
            NotShown = artifacts.NotShown,
        };
    }

    private static string? DescriptionOf(ApprovalRequest request) =>
        string.IsNullOrWhiteSpace(request.Description) ? null : Credentials.Mask(request.Description).TrimEnd().TrimStart('\r', '\n');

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

    private static StageModel StageOf(Approval approval) =>
        new(approval.OpenStage.Name ?? $"stage {approval.Stage + 1}", approval.Stage + 1, approval.Request.Stages.Count);

    /// <summary>Templates put the forecast into chat markup, where a group name could be a link or a mention.</summary>
    private static SilenceOutcome? WithPlainGroups(SilenceOutcome? forecast) =>
        forecast is null || forecast.Groups.All(IsPlain) ? forecast : forecast with { Groups = [] };

    private static bool IsPlain(Principal group) =>
        group.Name.Length <= MaxGroupName && group.Name.All(letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-' or '_' or '.');
}
