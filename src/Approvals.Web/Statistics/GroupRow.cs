using Approvals.Application.Statistics;

namespace Approvals.Web.Statistics;

/// <summary>The figures of one policy or workflow.</summary>
/// <param name="Name">Null for the requests that have none.</param>
public sealed record GroupRow(string? Name, long Total, long Approved, long Rejected, long Cancelled, long Pending, DurationStatistics Time)
{
    /// <summary>The URL of the statistics of this group alone; null if the name is not a link.</summary>
    public string? Address { get; init; }

    public static GroupRow Of(PolicyStatistics row) =>
        new(row.Policy, row.Total, row.Approved, row.Rejected, row.Cancelled, row.Pending, row.TimeToDecisionMs);

    public static GroupRow Of(WorkflowStatistics row) =>
        new(row.WorkflowId, row.Total, row.Approved, row.Rejected, row.Cancelled, row.Pending, row.TimeToDecisionMs);
}
