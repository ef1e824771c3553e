using Approvals.Http.Binding;
using Approvals.Http.Queries;

namespace Approvals.Api.Decisions;

public sealed record DecisionRequest(HttpContext Context, Guid Id, TimeSpan Wait)
{
    public static ValueTask<DecisionRequest> BindAsync(HttpContext context)
    {
        var id = context.GetRequiredId();
        var query = new QueryReader(context.Request);
        var wait = ReadWait(query);
        query.ThrowIfInvalid();
        return ValueTask.FromResult(new DecisionRequest(context, id, wait));
    }

    public static TimeSpan ReadWait(QueryReader query) =>
        TimeSpan.FromSeconds(query.Number("wait", 0, (int)DecisionWait.Longest.TotalSeconds, 0));
}
