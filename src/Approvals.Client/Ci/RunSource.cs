using System.Net;
using Approvals.Client.Contracts;

namespace Approvals.Client.Ci;

/// <summary>Adds the checkout's commits to requests that have a concurrency group. A refused source never fails a request.</summary>
/// <param name="read">Returns the source for a request, or null if there is none.</param>
internal sealed class RunSource(Func<CreateApproval, Source?> read)
{
    private volatile bool isRefused;

    /// <summary>Sends a request with the source. If the server refuses the source, this and later requests are sent without one.</summary>
    public async Task<Approval> SendAsync(CreateApproval request, Func<CreateApproval, Task<Approval>> send)
    {
        var needsSource = request.Concurrency is not null && request.Source is null && !isRefused;
        var source = needsSource ? read(request) : null;
        try
        {
            return await send(source is null ? request : request with { Source = source }).ConfigureAwait(false);
        }
        catch (ApprovalsException refusal) when (source is not null && MayBeCausedBySource(refusal))
        {
            isRefused = true;
            return await send(request).ConfigureAwait(false);
        }
    }

    private static bool MayBeCausedBySource(ApprovalsException refusal)
    {
        if (refusal.Status == HttpStatusCode.RequestEntityTooLarge)
            return true;
        var fields = refusal.Problem?.Errors?.Keys ?? [];
        return refusal.Code == ErrorCodes.InvalidRequest && fields.Any(field => field.Split('.')[0] == "source");
    }
}
