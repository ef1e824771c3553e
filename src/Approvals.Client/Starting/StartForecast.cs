using System.Net;
using Approvals.Client.Contracts;

namespace Approvals.Client.Starting;

/// <summary>Finds the usual reasons to wait in an approval that was just read, so that waiting causes no status 408.</summary>
internal static class StartForecast
{
    /// <param name="isNewRun">True if the run key is random. Otherwise the running request may belong to the same run.</param>
    /// <returns>A failure for which <see cref="StartLoop.IsTemporary"/> is true; null if only the start can answer.</returns>
    public static ApprovalsException? ObstacleOf(Approval current, bool isNewRun)
    {
        // Another run is refused instead of waiting, and a read does not show which run has used the approval.
        if (current.CollectedAt is not null)
            return null;
        if (ApprovalCheck.RefusalOf(current) is not { } refusal)
            return isNewRun && current.Running is { } running ? Wait(ErrorCodes.InProgress, DescribeRun(current, running), running) : null;
        if (!StartLoop.IsTemporary(refusal))
            return null;
        return Wait(refusal.Code, current.HoldText ?? refusal.Message, running: null);

        ApprovalsException Wait(string code, string message, Guid? running)
        {
            var problem = new Problem(null, null, (int)HttpStatusCode.RequestTimeout, message, code, null, null, current);
            return new ApprovalsException(message, HttpStatusCode.RequestTimeout, problem with { Running = running }, null);
        }
    }

    private static string DescribeRun(Approval waiting, Guid running) =>
        $"Waiting for the result of request {running}, which runs in the same concurrency group. "
        + $"If that run has died, release it with: approvals release {waiting.Id} --running {running} --reason \"The run died\"";
}
