using Approvals.Application.Statistics;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Statistics;

internal sealed class ApprovalStatistics(SqlDatabase database) : IDecisionCounts
{
    public static async Task<StatisticsReport> ReadAsync(SqlDatabase database, StatisticsFilter filter, CancellationToken cancellationToken)
    {
        var sql = new StatisticsSql(database.Dialect, filter);
        var rows = await database.Reports.QueryAsync(sql.Report(), sql.Parameters, FigureRow.Read, cancellationToken);
        return ReportOf(rows.ToLookup(row => row.Kind, StringComparer.Ordinal));
    }

    public Task<IReadOnlyList<DecisionCount>> PerDayAsync(StatisticsFilter filter, CancellationToken cancellationToken)
    {
        var sql = new StatisticsSql(database.Dialect, filter);
        return database.Reports.QueryAsync(
            sql.PerDay(), sql.Parameters,
            row => new DecisionCount(DayOf(row.GetInt64(0)), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3)), cancellationToken);
    }

    private static StatisticsReport ReportOf(ILookup<string, FigureRow> rows)
    {
        var all = rows["all"].SingleOrDefault() ?? new FigureRow("all", null, 0);
        (string Status, long Count)[] outcomes =
            [("approved", all.Approved), ("cancelled", all.Cancelled), ("pending", all.Pending), ("rejected", all.Rejected)];
        var byCause = rows["cause"].ToDictionary(row => row.Name!, row => row.Total, StringComparer.Ordinal);
        return new StatisticsReport
        {
            Total = all.Total,
            ByOutcome = outcomes.Where(outcome => outcome.Count > 0).ToDictionary(StringComparer.Ordinal),
            Revoked = rows["revoked"].Single().Total,
            ByCause = byCause,
            TimeToDecisionMs = all.Durations,
            TimeoutRate = Share(byCause.GetValueOrDefault("timeout"), all.Total - all.Pending),
            EscalationRate = Share(rows["escalated"].Single().Total, all.Total),
            ActiveApprovers = rows["approvers"].Single().Total,
            PerWorkflow = [.. rows["workflow"].Select(WorkflowOf)],
            PerPolicy = [.. rows["policy"].Select(PolicyOf)],
            PerApprover = [.. rows["approver"].Select(ApproverOf)],
        };
    }

    private static WorkflowStatistics WorkflowOf(FigureRow row) => new()
    {
        WorkflowId = row.Name,
        Total = row.Total,
        Approved = row.Approved,
        Rejected = row.Rejected,
        Cancelled = row.Cancelled,
        Pending = row.Pending,
        TimeToDecisionMs = row.Durations,
    };

    private static PolicyStatistics PolicyOf(FigureRow row) => new()
    {
        Policy = row.Name,
        Total = row.Total,
        Approved = row.Approved,
        Rejected = row.Rejected,
        Cancelled = row.Cancelled,
        Pending = row.Pending,
        TimeToDecisionMs = row.Durations,
    };

    private static ApproverStatistics ApproverOf(FigureRow row) =>
        new(Principal.Parse(row.Name!), row.Approved, row.Rejected, row.Durations);

    private static double Share(long part, long whole) => whole == 0 ? 0 : (double)part / whole;

    private static DateOnly DayOf(long daysSinceEpoch) => DateOnly.FromDateTime(DateTime.UnixEpoch.AddDays(daysSinceEpoch));
}
