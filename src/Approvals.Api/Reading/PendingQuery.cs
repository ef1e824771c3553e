using Approvals.Application.Reading;
using Approvals.Http.Queries;

namespace Approvals.Api.Reading;

public sealed record PendingQuery(PendingFilter Filter, byte[] Digest)
{
    public static ValueTask<PendingQuery> BindAsync(HttpContext context)
    {
        var query = new QueryReader(context.Request);
        var filter = new PendingFilter
        {
            Mine = query.Flag("mine"),
            Words = query.Words("q"),
            Priority = query.Word("priority", Lists.Priorities, null),
            WorkflowId = query.Text("workflowId"),
            Requester = query.Principal("requester"),
            Initiator = query.Principal("initiator"),
            Policy = query.Text("policy"),
            Tag = query.Tag("tag"),
            Sort = query.Word("sort", Lists.Sorts, PendingSort.Deadline),
            Limit = query.Number("limit", 1, Lists.MaxLimit, Lists.DefaultLimit),
        };
        var cursor = query.Text("cursor");
        query.ThrowIfInvalid();
        var digest = Cursor.DigestOf(
        [
            "pending", filter.Mine, string.Join(' ', filter.Words), filter.Priority, filter.WorkflowId, filter.Requester, filter.Tag, filter.Sort,
            .. Lists.IfAnySet(filter.Initiator, filter.Policy),
        ]);
        var after = Cursor.Read(cursor, digest, timeless: filter.Sort == PendingSort.Deadline, ranked: filter.Sort == PendingSort.Priority);
        return ValueTask.FromResult(new PendingQuery(filter with { After = after }, digest));
    }
}
