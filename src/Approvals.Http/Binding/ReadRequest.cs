using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Http.Binding;

/// <summary>A read request with an id in its path: of an approval, or of another resource with its own id.</summary>
public sealed record ReadRequest(HttpContext Context, Guid Id)
{
    public Caller Caller => Context.GetRequiredCaller();

    public static ValueTask<ReadRequest> BindAsync(HttpContext context)
    {
        EntityTags.Check(context.Request);
        return ValueTask.FromResult(new ReadRequest(context, context.GetRequiredId()));
    }

    /// <summary>Returns null when there is no such approval, or the caller may not know that it exists.</summary>
    public Task<Approval?> FindAsync(IApprovalReader reader) => reader.FindAsync(Id, Caller, Context.RequestAborted);
}
