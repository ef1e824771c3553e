using System.Globalization;
using Approvals.Application.Audit;
using Approvals.Domain.Principals;
using Approvals.Http.Queries;

namespace Approvals.Web.Audit;

/// <summary>The filters in the URL of the administration log. The period is in UTC, and includes its last day.</summary>
public sealed record AdminLogView(Principal? Actor, string? Type, string? Subject, DateOnly? From, DateOnly? To)
{
    private const int PageSize = 50;

    /// <inheritdoc cref="AdminLogFilter.Before"/>
    public long? Before { get; init; }

    /// <summary>The invalid values in the URL.</summary>
    public IReadOnlyList<InvalidQueryValue> Unread { get; init; } = [];

    public bool IsFiltered => Actor is not null || Type is not null || Subject is not null || From is not null || To is not null;

    public static AdminLogView Read(HttpRequest request)
    {
        var query = new QueryReader(request);
        var from = DayOf(query.Time("from"));
        var to = DayOf(query.Time("to"));
        if (to < from)
        {
            query.Fail("from", "The start date is after the end date.");
            from = null;
        }

        var view = new AdminLogView(query.Principal("actor"), TextOf("type"), TextOf("subject"), from, to);
        return view with { Before = query.Position("cursor"), Unread = query.InvalidValues };

        string? TextOf(string name) => query.Text(name) is { } text && query.InvalidValues.All(value => value.Name != name) ? text : null;
    }

    public AdminLogFilter ToFilter() => new(PageSize)
    {
        From = StartOf(From),
        To = To < DateOnly.MaxValue ? StartOf(To.Value.AddDays(1)) : null,
        Actor = Actor,
        Type = Type,
        Subject = Subject,
        Before = Before,
    };

    /// <summary>The path of a page of the log with these filters.</summary>
    /// <param name="before">Null for the first page.</param>
    public string PathOf(long? before = null)
    {
        KeyValuePair<string, string?>[] values =
        [
            new("actor", Actor?.Text),
            new("type", Type),
            new("subject", Subject),
            new("from", From?.ToString("O", CultureInfo.InvariantCulture)),
            new("to", To?.ToString("O", CultureInfo.InvariantCulture)),
            new("cursor", before?.ToString(CultureInfo.InvariantCulture)),
        ];
        return "/audit" + QueryString.Create(values.Where(value => value.Value is not null));
    }

    internal static DateOnly? DayOf(DateTimeOffset? at) => at is { } time ? DateOnly.FromDateTime(time.UtcDateTime) : null;

    private static DateTimeOffset? StartOf(DateOnly? day) => day is { } date ? new(date, TimeOnly.MinValue, TimeSpan.Zero) : null;
}
