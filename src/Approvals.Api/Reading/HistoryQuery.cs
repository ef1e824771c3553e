using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Http.Queries;

namespace Approvals.Api.Reading;

public sealed record HistoryQuery(HistoryFilter Filter, byte[] Digest)
{
    public static ValueTask<HistoryQuery> BindAsync(HttpContext context)
    {
        var query = new QueryReader(context.Request);
        var (from, to) = query.Span();
        var filter = new HistoryFilter
        {
            Status = query.Word("status", Statuses, null),
            EffectiveStatus = query.Word("effectiveStatus", EffectiveStatuses, null),
            From = from,
            To = to,
            Requester = query.Principal("requester"),
            Approver = query.Principal("approver"),
            WorkflowId = query.Text("workflowId"),
            Initiator = query.Principal("initiator"),
            IsOwn = query.Flag("own"),
            Policy = query.Text("policy"),
            Service = query.Text("service"),
            Environment = query.Text("environment"),
            Result = query.Word("result", Results, null),
            Cause = query.Word("cause", Causes, null),
            RequestsChanges = query.Flag("changesRequested"),
            IsAutomatic = query.OptionalFlag("automatic"),
            CreatedFrom = query.Time("createdFrom"),
            CreatedTo = query.Time("createdTo"),
            Tag = query.Tag("tag"),
            Priority = query.Word("priority", Lists.Priorities, null),
            Words = query.Words("q"),
            Limit = query.Number("limit", 1, Lists.MaxLimit, Lists.DefaultLimit),
            Sort = query.Word("sort", Lists.HistorySorts, HistorySort.Newest),
        };
        var cursor = query.Text("cursor");
        query.ThrowIfInvalid();
        var digest = Cursor.DigestOf(
        [
            "history", filter.Status, from?.UtcTicks, to?.UtcTicks, filter.Requester, filter.Approver, filter.WorkflowId, filter.Tag,
            filter.Priority, string.Join(' ', filter.Words), filter.Sort,
            .. Lists.IfAnySet(filter.Initiator, filter.Policy, filter.Cause, filter.CreatedFrom?.UtcTicks, filter.CreatedTo?.UtcTicks, filter.IsOwn ? "own" : null),
            .. Lists.IfAnySet(filter.EffectiveStatus),
            .. Lists.IfAnySet(filter.IsAutomatic),
            .. Lists.IfAnySet(filter.Service, filter.Environment, filter.Result),
            .. Lists.IfAnySet(filter.RequestsChanges ? "changesRequested" : null),
        ]);
        return ValueTask.FromResult(new HistoryQuery(filter with { After = Cursor.Read(cursor, digest) }, digest));
    }

    public static Dictionary<string, Cause?> Causes { get; } = Enum.GetValues<Cause>().ToDictionary(cause => cause.ToString().ToLowerInvariant(), cause => (Cause?)cause, StringComparer.Ordinal);

    public static Dictionary<string, ApprovalStatus?> Statuses { get; } = new(StringComparer.Ordinal)
    {
        ["approved"] = ApprovalStatus.Approved,
        ["rejected"] = ApprovalStatus.Rejected,
        ["cancelled"] = ApprovalStatus.Cancelled,
    };

    public static Dictionary<string, ResultFilter?> Results { get; } = new(StringComparer.Ordinal)
    {
        ["succeeded"] = ResultFilter.Succeeded,
        ["failed"] = ResultFilter.Failed,
        ["none"] = ResultFilter.None,
    };

    public static Dictionary<string, EffectiveStatus?> EffectiveStatuses { get; } = Enum.GetValues<EffectiveStatus>()
        .Where(status => status != EffectiveStatus.Pending)
        .ToDictionary(status => status.ToString().ToLowerInvariant(), status => (EffectiveStatus?)status, StringComparer.Ordinal);
}
