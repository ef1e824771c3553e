using Approvals.Application.Stranding;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Web.Rendering;

internal static class StrandedRows
{
    /// <summary>The requests of a list that are marked because too few people can vote. If the read fails, the list has no marks.</summary>
    public static async Task<IReadOnlyList<Guid>> FindAsync(HttpContext context, Caller reader, IEnumerable<Approval> approvals)
    {
        var stranded = context.RequestServices.GetRequiredService<StrandedRequests>();
        var found = await Part.TryAsync(stranded.FindAsync(reader, approvals, context.RequestAborted));
        return [.. found.Value?.Keys ?? []];
    }
}
