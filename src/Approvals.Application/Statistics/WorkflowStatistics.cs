namespace Approvals.Application.Statistics;

/// <summary>Statistics of one workflow.</summary>
public sealed record WorkflowStatistics
{
    /// <summary>Null for approvals without a workflow.</summary>
    public required string? WorkflowId { get; init; }

    public required long Total { get; init; }

    public required long Approved { get; init; }

    public required long Rejected { get; init; }

    public required long Cancelled { get; init; }

    public required long Pending { get; init; }

    public required DurationStatistics TimeToDecisionMs { get; init; }
}
