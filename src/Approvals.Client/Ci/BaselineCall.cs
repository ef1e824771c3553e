using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client.Ci;

/// <summary>Asks the server which commits a new request must be compared with.</summary>
internal static class BaselineCall
{
    /// <returns>Null after a refusal. If it matters, the create call reports it.</returns>
    /// <exception cref="ApprovalsException">The server is unavailable.</exception>
    public static async Task<IReadOnlyList<string>?> SendAsync(Repeater server, CreateApproval request, CancellationToken cancellationToken)
    {
        var query = new Query("api/baseline")
            .Add("policy", request.Policy)
            .Add("service", request.Service)
            .Add("concurrency", request.Concurrency)
            .Add("workflowId", request.WorkflowId);
        try
        {
            var baseline = await server.SendAsync(Call.Get(query.ToString()), ClientJson.Default.Baseline, cancellationToken)
                .ConfigureAwait(false);
            return baseline.Commits;
        }
        catch (ApprovalsException refusal) when (!Exchange.CanRetry(refusal))
        {
            return null;
        }
        catch (ApprovalsException outage)
        {
            // The failure of a read must not pass for a create whose response was lost.
            throw outage.AsUnsent();
        }
    }
}
