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

    public AutomaticChoice Automatic { get; init; } = AutomaticChoice.Default;

    /// <summary>The name of the only policy that the figures cover; null for all requests.</summary>
    public string? Policy { get; init; }

    /// <summary>The URL of this page.</summary>
    public string Address() => AddressFor(Range);

    /// <summary>The URL of this page for another period.</summary>
    public string AddressFor(DateRange range) =>
        WithFilters($"/statistics?{range.Query}", [(AutomaticChoice.Parameter, Automatic.Value)]);

    /// <summary>The URL of the decided requests behind a figure.</summary>
    /// <param name="filters">Names and values of history filters.</param>
    public string RowsOf(params (string Name, string? Value)[] filters) =>
        WithFilters($"/history?{Range.Query}&dates=created", [(AutomaticChoice.Parameter, Automatic.Value), .. filters]);

    /// <summary>The URL of the pending requests of one workflow or policy.</summary>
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

    /// <summary>Adds the page's policy too. A list refuses a name that occurs twice.</summary>
    private string WithFilters(string url, (string Name, string? Value)[] filters)
    {
        var all = filters.Select(filter => KeyValuePair.Create(filter.Name, filter.Value));
        if (!Array.Exists(filters, filter => filter.Name == "policy"))
            all = all.Prepend(new KeyValuePair<string, string?>("policy", Policy));
        return QueryHelpers.AddQueryString(url, all);
    }
}
