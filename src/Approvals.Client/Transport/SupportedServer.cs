using System.Net;
using Approvals.Client.Contracts;

namespace Approvals.Client.Transport;

/// <summary>Refuses the responses of servers before 0.8.0. Every approval of a later server has the member <c>deployment</c>.</summary>
internal static class SupportedServer
{
    private const string TooOld = "The server is older than version 0.8.0, which this client requires. "
        + "Upgrade the server, or use a client of the server's version.";

    /// <summary>Returns the parsed body of a response, unless one of its approvals shows that the server is too old.</summary>
    /// <exception cref="ApprovalsException">The code is <see cref="ErrorCodes.ServerTooOld"/>.</exception>
    public static T Require<T>(T body)
    {
        if (ApprovalsIn(body).All(approval => approval.HasDeploymentMember))
            return body;
        // Callers retry or wait for some statuses, so the failure must not have the status of the response.
        const HttpStatusCode Status = HttpStatusCode.UpgradeRequired;
        var problem = new Problem(null, null, (int)Status, TooOld, ErrorCodes.ServerTooOld, null, null, null);
        throw new ApprovalsException(TooOld, Status, problem, null);
    }

    private static IEnumerable<Approval> ApprovalsIn(object? body) => body switch
    {
        Approval approval => [approval],
        ApprovalPage page => page.Items,
        Problem problem => ApprovalsIn(problem.Approval),
        BatchResults batch => batch.Results.SelectMany(result => ApprovalsIn(result.Approval).Concat(ApprovalsIn(result.Problem))),
        _ => [],
    };
}
