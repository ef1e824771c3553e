using Approvals.Client.Contracts;

namespace Approvals.Cli.Service;

/// <summary>What a create request would lead to.</summary>
internal sealed record RequestPreview(ApprovalStatus Status, string? Cause, string? Reason, IReadOnlyList<Stage> Stages, PolicyReference? Policy, IReadOnlyList<StageRouting>? Routing)
{
    public IReadOnlyList<SkippedStage>? SkippedStages { get; init; }

    public Hold? Hold { get; init; }

    internal bool AsksApprovers => Status == ApprovalStatus.Pending && Hold?.Ready != true;

    public Starters? Starters { get; init; }

    /// <summary>The reasons of the rejection rules that could not be evaluated.</summary>
    public IReadOnlyList<string>? Unchecked { get; init; }
}
