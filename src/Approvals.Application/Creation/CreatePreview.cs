using System.Text.Json.Serialization;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Facts.Notices;

namespace Approvals.Application.Creation;

/// <summary>What a create request would lead to.</summary>
/// <param name="Cause">Null if the request would be pending.</param>
/// <param name="Reason">The reason of an automatic rejection; otherwise null.</param>
/// <param name="Stages">The stages that apply.</param>
public sealed record CreatePreview(ApprovalStatus Status, Cause? Cause, string? Reason, IReadOnlyList<Stage> Stages, PolicyReference? Policy)
{
    /// <summary>The request as it would be created.</summary>
    [JsonIgnore]
    public Approval? Created { get; init; }

    /// <summary>Why each conditional stage applies or is skipped. Omitted if there are no conditional stages.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<StageRoutingView>? Routing { get; init; }

    /// <summary>The stages that apply but would be skipped, and why. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<SkippedStageView>? SkippedStages { get; init; }

    /// <inheritdoc cref="ApprovalView.Unchecked"/>
    public required IReadOnlyList<string> Unchecked { get; init; }

    /// <summary>The people whom the starters would exclude from voting. Omitted unless a service's request names starters.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StartersView? Starters { get; init; }

    /// <summary>The freeze or start time that would hold the request. Omitted if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Hold? Hold { get; init; }

    /// <summary>For the text about <see cref="Hold"/> on a page.</summary>
    [JsonIgnore]
    public HoldLimits? HoldLimits { get; init; }

    /// <summary>The preview of a new approval.</summary>
    public static CreatePreview Of(Approval created)
    {
        var decision = (created as Approval.Decided)?.Decision;
        return new(ApprovalView.StatusOf(created), decision?.Cause, decision?.Reason, created.Request.Stages, created.Request.Policy)
        {
            Hold = created.HoldAt(created.CreatedAt),
            HoldLimits = HoldLimits.Of(created, created.CreatedAt),
            Routing = StageRoutingView.Of(created),
            SkippedStages = SkippedStageView.Of(created),
            Unchecked = UncheckedRule.ReasonsOf(created.Request),
            Starters = StartersView.Of(created.Request),
            Created = created,
        };
    }
}
