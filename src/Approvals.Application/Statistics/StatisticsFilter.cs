namespace Approvals.Application.Statistics;

/// <summary>Selects the requests that statistics cover. Null in a field selects all.</summary>
public sealed record StatisticsFilter
{
    /// <summary>The start of the period, inclusive.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>The end of the period, exclusive.</summary>
    public DateTimeOffset? To { get; init; }

    /// <inheritdoc cref="Reading.HistoryFilter.IsAutomatic"/>
    public bool? IsAutomatic { get; init; }

    /// <summary>The name of a named policy, in any version.</summary>
    public string? Policy { get; init; }
}
