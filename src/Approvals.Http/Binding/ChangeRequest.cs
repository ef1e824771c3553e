using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Http.Binding;

/// <summary>A request that changes a resource with an id and needs no body.</summary>
public sealed record ChangeRequest(HttpContext Context, Guid Id, IdempotencyKey? Key)
{
    public Caller Caller => Context.GetRequiredCaller();

    public static async ValueTask<ChangeRequest> BindAsync(HttpContext context)
    {
        var body = await BodyReader.ReadAsync(context);
        return new ChangeRequest(context, context.GetRequiredId(), IdempotencyKeyHeader.Read(context, body));
    }
}
