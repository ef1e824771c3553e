using System.Net;
using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client.Starting;

/// <summary>One call of <c>start</c>, which does not wait.</summary>
internal static class StartCall
{
    private const string StatusHeader = "Approval-Status";

    /// <param name="runKey">Identifies the run. A call with the same key is checked again, and any other call is refused.</param>
    /// <param name="reportsResult">True if the run holds its concurrency group until it reports a result.</param>
    /// <exception cref="ApprovalsException">The action must not start now. See <see cref="StartLoop.IsTemporary"/>.</exception>
    public static async Task<Approval> SendAsync(
        Repeater repeater, Guid id, string runKey, bool reportsResult, CancellationToken cancellationToken)
    {
        var path = $"api/approvals/{id:D}/start";
        var call = reportsResult ? Call.Post(path, new StartBody(true), ClientJson.Default.StartBody, runKey) : Call.Post(path, runKey);
        call = call with { Verify = RequireApprovedStatus };
        try
        {
            return await repeater.SendAsync(call, ClientJson.Default.Approval, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException unknown) when (unknown.Status == HttpStatusCode.NotFound && unknown.Problem?.Code is null)
        {
            // This is not remembered, because the next call can reach an upgraded node.
            return await OlderServers.StartAsync(repeater, id, runKey, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException refusal) when (DescriptionOf(refusal) is { } description)
        {
            throw new ApprovalsException(description, refusal.Status, refusal.Problem! with { Detail = description }, refusal.RetryAfter);
        }
    }

    private static void RequireApprovedStatus(HttpResponseMessage response)
    {
        var isApproved = response.Headers.TryGetValues(StatusHeader, out var values) && values.ToList() is ["approved"];
        if (response.StatusCode == HttpStatusCode.OK && isApproved)
            return;
        var message = $"The response to the start lacks the header '{StatusHeader}: approved'. Check the URL and any proxy.";
        throw new ApprovalsException(message, response.StatusCode, null, null);
    }

    /// <summary>A start and a check describe the same refusal in the same words, such as who revoked the approval and why.</summary>
    private static string? DescriptionOf(ApprovalsException refusal)
    {
        if (refusal.Problem?.Approval is not { } approval)
            return null;
        var described = ApprovalCheck.RefusalOf(approval);
        return described?.Code == refusal.Code ? described.Message : null;
    }
}
