namespace Approvals.Application.Statistics;

/// <summary>Counts decisions by day.</summary>
public interface IDecisionCounts
{
    /// <summary>One entry for each day (UTC) with a decision, in order.</summary>
    /// <param name="filter">Its period applies to the time of the decision.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    Task<IReadOnlyList<DecisionCount>> PerDayAsync(StatisticsFilter filter, CancellationToken cancellationToken);
}
