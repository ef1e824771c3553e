namespace Approvals.Application.Statistics;

/// <summary>Statistics of one named policy, in all its versions.</summary>
public sealed record PolicyStatistics
{
    /// <summary>Null for requests without a named policy.</summary>
    public required string? Policy { get; init; }

    public required long Total { get; init; }

    public required long Approved { get; init; }

    public required long Rejected { get; init; }

    public required long Cancelled { get; init; }

    public required long Pending { get; init; }

    public required DurationStatistics TimeToDecisionMs { get; init; }
}
