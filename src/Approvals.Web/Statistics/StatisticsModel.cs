using Approvals.Application.Statistics;
using Approvals.Http.Queries;
using Approvals.Web.Components;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.WebUtilities;

namespace Approvals.Web.Statistics;

/// <param name="Days">The number of days that the page covers, ending with <see cref="Last"/>.</param>
public sealed record StatisticsModel(int Days, DateTimeOffset Now)
{
    /// <summary>What is pending now, whenever it was asked.</summary>
    public required Part<WaitingRequests> Waiting { get; init; }

    public required Part<StatisticsReport> Report { get; init; }

    public required Part<IReadOnlyList<DecisionCount>> PerDay { get; init; }

    /// <summary>Values in the address that cannot be read.</summary>
    public IReadOnlyList<InvalidQueryValue> Unread { get; init; } = [];

    public DateOnly Today => DateOnly.FromDateTime(Now.UtcDateTime);

    public DateOnly Last { get; init; } = DateOnly.FromDateTime(Now.UtcDateTime);

    public DateRange Range => new("", Last.AddDays(1 - Days), Last);

    /// <summary>The choice in the URL. See <see cref="ShownAutomatic"/> for the one in effect.</summary>
    public AutomaticChoice Automatic { get; init; } = AutomaticChoice.Default;

    /// <summary>The name of the only policy that the figures cover; null for all requests.</summary>
    public string? Policy { get; init; }

    /// <summary>The only service that the figures cover; null for all requests.</summary>
    public string? Service { get; init; }

    /// <summary>The only environment that the figures cover; null for all requests.</summary>
    public string? Environment { get; init; }

    /// <summary>True if the page is about deployments. It then hides nothing by default, because many are approved automatically.</summary>
    public bool IsSpecific => Service is not null || Environment is not null;

    public AutomaticChoice ShownAutomatic => Automatic.InEffect(IsSpecific);

    /// <summary>The filters in effect, apart from the period and automatic approvals.</summary>
    public IReadOnlyList<(string Name, string Label, string? Value)> Filters => Array.FindAll<(string Name, string Label, string? Value)>(
        [("policy", "Policy", Policy), ("service", "Service", Service), ("environment", "Environment", Environment)],
        filter => filter.Value is not null);

    /// <summary>The URL of this page.</summary>
    public string Address() => AddressFor(Range);

    /// <summary>The URL of this page for another period.</summary>
    public string AddressFor(DateRange range) =>
        WithFilters($"/statistics?{range.Query}", [(AutomaticChoice.Parameter, Automatic.Value)]);

    /// <summary>The URL of the decided requests behind a figure.</summary>
    /// <param name="filters">Names and values of history filters.</param>
    public string RowsOf(params (string Name, string? Value)[] filters) =>
        WithFilters($"/history?{Range.Query}&dates=created", [(AutomaticChoice.Parameter, Automatic.Value), .. filters]);

    /// <summary>The URL of the pending requests that this page counts, with one more query parameter.</summary>
    public string PendingOf(string filter, string value) => WithFilters("/?tab=all", [(filter, value)]);

    /// <summary>One entry for every day of the period, also for days without a decision.</summary>
    public IReadOnlyList<DecisionCount> EveryDay
    {
        get
        {
            var counts = (PerDay.Value ?? []).ToDictionary(count => count.Day);
            return [.. Enumerable.Range(1 - Days, Days).Select(offset => Last.AddDays(offset)).Select(day => counts.GetValueOrDefault(day) ?? new DecisionCount(day, 0, 0, 0))];
        }
    }

    /// <summary>Adds the page's own filters too. A list refuses a name that occurs twice.</summary>
    private string WithFilters(string url, (string Name, string? Value)[] filters)
    {
        var own = Filters.Select(filter => (filter.Name, filter.Value))
            .ExceptBy(filters.Select(filter => filter.Name), filter => filter.Name, StringComparer.Ordinal);
        return QueryHelpers.AddQueryString(url, own.Concat(filters).Select(filter => KeyValuePair.Create(filter.Name, filter.Value)));
    }
}
