using System.Globalization;
using Approvals.Api.Reading;
using Approvals.Application.Reading;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Search;
using Approvals.Http.Queries;
using Approvals.Web.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace Approvals.Web.History;

/// <summary>The filters and the order in the address of the history page. Days are whole days in the time zone of the reader; the last day is included.</summary>
public sealed record HistoryView
{
    public StatusFilter Status { get; init; } = StatusFilter.Any;

    public DateOnly? From { get; init; }

    public DateOnly? To { get; init; }

    /// <summary>Whether the dates limit when a request was created, in UTC, instead of when it was decided. The statistics link to such lists.</summary>
    public bool IsByCreation { get; init; }

    /// <summary>Whether the list contains only requests that the user created or initiated.</summary>
    public bool IsOwn { get; init; }

    public string? Policy { get; init; }

    public string? Service { get; init; }

    public string? Environment { get; init; }

    public ResultFilter? Result { get; init; }

    /// <summary>The choice in the URL. See <see cref="ShownAutomatic"/> for the one in effect.</summary>
    public AutomaticChoice Automatic { get; init; } = AutomaticChoice.Default;

    /// <summary>True if the user asks for a cause, an ID, deployments or a result. The list then hides nothing by default.</summary>
    public bool IsSpecific { get; init; }

    public AutomaticChoice ShownAutomatic => Automatic.InEffect(IsSpecific);

    public Principal? Requester { get; init; }

    public Principal? Approver { get; init; }

    public string? WorkflowId { get; init; }

    public string? Tag { get; init; }

    public Priority? Priority { get; init; }

    public string? Text { get; init; }

    public HistorySort Sort { get; init; }

    public string? Cursor { get; init; }

    /// <summary>Values in the address that cannot be read. The list ignores them, and the page shows them.</summary>
    public IReadOnlyList<InvalidQueryValue> Unread { get; init; } = [];

    /// <summary>The filter for the database. Only the position of the page is missing.</summary>
    public required HistoryFilter Filter { get; init; }

    public bool IsFiltered => Automatic.IsAutomatic == true
        || (this with { Sort = HistorySort.Newest, Automatic = AutomaticChoice.Default }).Address() != "/history";

    /// <param name="zone">The time zone of the reader.</param>
    public static HistoryView Read(HttpRequest request, int limit, NamedTimeZone zone)
    {
        var query = new QueryReader(request);
        var (from, to) = (DayOf(query.Time("from")), DayOf(query.Time("to")));
        if (to < from)
        {
            query.Fail("from", "The start date is after the end date, so both were ignored.");
            query.Fail("to", "The end date is before the start date, so both were ignored.");
            (from, to) = (null, null);
        }

        var view = new HistoryView
        {
            Status = StatusFilter.Read(query),
            From = from,
            To = to,
            IsByCreation = query.Word("dates", DateKinds, false),
            IsOwn = query.Flag("own"),
            Policy = query.Text("policy"),
            Service = query.Text("service"),
            Environment = query.Text("environment"),
            Result = query.Word("result", HistoryQuery.Results, null),
            Automatic = AutomaticChoice.Read(query),
            Requester = query.Principal("requester"),
            Approver = query.Principal("approver"),
            WorkflowId = query.Text("workflow"),
            Tag = query.Tag("tag"),
            Priority = query.Word("priority", Lists.Priorities, null),
            Text = query.Text("q"),
            Sort = query.Word("sort", Lists.HistorySorts, HistorySort.Newest),
            Cursor = query.Text("cursor"),
            Filter = null!,
        };
        var words = Readable("q", query.Words("q")) ?? [];
        view = view with
        {
            Unread = query.InvalidValues,
            Text = Readable("q", view.Text),
            WorkflowId = Readable("workflow", view.WorkflowId),
            Policy = Readable("policy", view.Policy),
            Service = Readable("service", view.Service),
            Environment = Readable("environment", view.Environment),
            Tag = Readable("tag", view.Tag),
            Cursor = Readable("cursor", view.Cursor),
        };
        var isAboutRuns = view.Service is not null || view.Environment is not null || view.Result is not null;
        view = view with { IsSpecific = isAboutRuns || view.Status.DecidedBy is not null || words.Any(IsId) };
        var dayZone = view.IsByCreation ? NamedTimeZone.Utc : zone;
        var (start, end) = (StartOf(from, dayZone), to < DateOnly.MaxValue ? StartOf(to.Value.AddDays(1), dayZone) : null);
        return view with
        {
            Filter = new HistoryFilter
            {
                Status = view.Status.Outcome,
                EffectiveStatus = view.Status.Effective,
                From = view.IsByCreation ? null : start,
                To = view.IsByCreation ? null : end,
                CreatedFrom = view.IsByCreation ? start : null,
                CreatedTo = view.IsByCreation ? end : null,
                IsOwn = view.IsOwn,
                Policy = view.Policy,
                Service = view.Service,
                Environment = view.Environment,
                Result = view.Result,
                Cause = view.Status.DecidedBy,
                RequestsChanges = view.Status.RequestsChanges,
                IsAutomatic = view.ShownAutomatic.IsAutomatic,
                Requester = view.Requester,
                Approver = view.Approver,
                WorkflowId = view.WorkflowId,
                Tag = view.Tag,
                Priority = view.Priority,
                Words = words,
                Limit = limit,
                Sort = view.Sort,
            },
        };

        T? Readable<T>(string name, T? value) => query.InvalidValues.Any(unread => unread.Name == name) ? default : value;
    }

    /// <summary>The same list from its start, for a cursor that does not belong to this list.</summary>
    public HistoryView FromTheStart() =>
        this with { Cursor = null, Unread = [.. Unread, new InvalidQueryValue("cursor", Cursor ?? "", "That page doesn't exist for these filters. Showing the first page instead.")] };

    public string Address() => QueryHelpers.AddQueryString("/history", Parts("workflow", Day(From), Day(To), Automatic.Value)
        .Append(new("dates", IsByCreation ? "created" : null)).Where(part => part.Value is not null));

    /// <summary>
    /// The URL of the CSV file with the same selection. It has the API's parameters: times are instants, <c>to</c> is exclusive, and
    /// automatic approvals are included by default.
    /// </summary>
    public string CsvAddress()
    {
        var automatic = Filter.IsAutomatic switch
        {
            true => "true",
            false => "false",
            null => null,
        };
        var parts = Parts("workflowId", Instant(Filter.From), Instant(Filter.To), automatic)
            .Concat([new("createdFrom", Instant(Filter.CreatedFrom)), new("createdTo", Instant(Filter.CreatedTo))]);
        return QueryHelpers.AddQueryString("/history.csv", parts.Where(part => part.Value is not null && part.Key != "cursor"));
    }

    public static string? Day(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static Dictionary<string, bool> DateKinds { get; } = new(StringComparer.Ordinal) { ["decided"] = false, ["created"] = true };

    /// <summary>True for a full ID, a link that ends with one, and a short ID as the CLI shows it.</summary>
    private static bool IsId(string word) => SearchWords.IdIn(word) is not null || SearchWords.IsShortId(word);

    private static DateOnly? DayOf(DateTimeOffset? at) => at is { } time ? DateOnly.FromDateTime(time.UtcDateTime) : null;

    /// <summary>Null without a day, and for a day that begins outside the range of <see cref="DateTimeOffset"/>.</summary>
    private static DateTimeOffset? StartOf(DateOnly? day, NamedTimeZone zone) => day is { } date ? LocalTime.Instant(date.ToDateTime(TimeOnly.MinValue), zone, last: false) : null;

    private static string? Instant(DateTimeOffset? at) => at is { } time ? DisplayText.Iso(time) : null;

    private IEnumerable<KeyValuePair<string, string?>> Parts(string workflow, string? from, string? to, string? automatic) =>
    [
        new("q", Text),
        new("status", Status.Outcome is { } status ? DisplayText.Lower(status) : null),
        new("effectiveStatus", Status.Effective is { } effective ? DisplayText.Lower(effective) : null),
        new("from", from),
        new("to", to),
        new("requester", Requester?.Text),
        new("approver", Approver?.Text),
        new(workflow, WorkflowId),
        new("policy", Policy),
        new("service", Service),
        new("environment", Environment),
        new("result", Result is { } result ? DisplayText.Lower(result) : null),
        new("cause", Status.DecidedBy is { } cause ? DisplayText.Lower(cause) : null),
        new("changesRequested", Status.RequestsChanges ? "true" : null),
        new(AutomaticChoice.Parameter, automatic),
        new("own", IsOwn ? "true" : null),
        new("tag", Tag),
        new("priority", Priority is { } priority ? DisplayText.Lower(priority) : null),
        new("sort", Sort == HistorySort.Newest ? null : DisplayText.Lower(Sort)),
        new("cursor", Cursor),
    ];
}
