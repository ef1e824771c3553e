using System.Globalization;
using System.Net;
using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client;

/// <summary>Answers "may the action run now?" from the server's effective status. The local clock is never used.</summary>
internal static class ApprovalCheck
{
    public static Task<Approval> ReadAsync(Repeater repeater, Guid id, CancellationToken cancellationToken) =>
        repeater.SendAsync(Call.Get($"api/approvals/{id:D}"), ClientJson.Default.Approval, cancellationToken);

    /// <exception cref="ApprovalsException">The action must not run.</exception>
    public static async Task<Approval> EnsureApprovedAsync(Repeater repeater, Guid id, CancellationToken cancellationToken)
    {
        var current = await ReadAsync(repeater, id, cancellationToken).ConfigureAwait(false);
        return Require(current);
    }

    /// <summary>Returns an approval that was just read, if its action may run.</summary>
    /// <exception cref="ApprovalsException">The action must not run.</exception>
    public static Approval Require(Approval current) => RefusalOf(current) is { } refusal ? throw refusal : current;

    /// <summary>Returns the reason why the action must not run, or null if it may run.</summary>
    /// <param name="current">An approval that was just read. Without an effective status, the action must not run.</param>
    public static ApprovalsException? RefusalOf(Approval current) => current.EffectiveStatus switch
    {
        _ when current.IsSuperseded => Refusal(current, HttpStatusCode.Conflict, ErrorCodes.Superseded, DescribeSuccessor(current)),
        _ when current.IsFrozen => Refusal(current, HttpStatusCode.Conflict, ErrorCodes.Frozen, DescribeFreeze(current)),
        _ when current.IsErased => Refusal(current, HttpStatusCode.Gone, ErrorCodes.Erased, "The approval was erased."),
        EffectiveStatus.Approved => null,
        EffectiveStatus.Expired => Refusal(current, HttpStatusCode.Gone, ErrorCodes.Expired, DescribeExpiration(current)),
        EffectiveStatus.Revoked => Refusal(current, HttpStatusCode.Gone, ErrorCodes.Revoked, DescribeRevocation(current)),
        _ => RefusalOfUnapproved(current),
    };

    /// <summary>The refusal for a request that is pending, rejected or cancelled.</summary>
    public static ApprovalsException RefusalOfUnapproved(Approval request) => request.Status == ApprovalStatus.Pending
        ? Refusal(request, HttpStatusCode.Conflict, ErrorCodes.NotDecided, "The request is still pending.")
        : Refusal(request, HttpStatusCode.Conflict, ErrorCodes.NotApproved, DescribeDecision(request));

    /// <summary>Describes a rejection or cancellation.</summary>
    public static string DescribeDecision(Approval decided)
    {
        if (decided.Decision is { RequestsChanges: true } changes)
            return LogText.Line($"Changes requested by {decided.ChangeRequest?.By ?? "an approver"}{Ending(changes.Reason)}");
        var reason = decided.Decision?.SupersededBy is { } newer ? $"superseded by approval {newer}." : decided.Decision?.Reason;
        return $"The request was {decided.Status.ToString().ToLowerInvariant()} ({decided.Decision?.Cause}){Ending(reason)}";
    }

    public static string DescribeSuccessor(Approval superseded) => superseded.IsOldBuild
        ? $"This request goes back from the commit of request {superseded.SupersededBy}, and no person has approved it. "
            + "To deploy an older commit on purpose, ask again with --rollback."
        : $"A newer request in the same concurrency group has started: {superseded.SupersededBy}. This one can no longer start.";

    private static string DescribeFreeze(Approval frozen) => (frozen.StartHold ?? frozen.Hold)?.Describe() ?? "On hold for a freeze.";

    private static string DescribeExpiration(Approval expired) =>
        string.Create(CultureInfo.InvariantCulture, $"The approval expired at {expired.ValidUntil?.UtcDateTime:u}.");

    /// <summary>The server also calls an approval revoked if it has lost its place in the order, as after a restore.</summary>
    public static string DescribeRevocation(Approval revoked) => revoked.Revoked is { } revocation
        ? $"The approval was revoked by {revocation.By}{Ending(revocation.Reason)}"
        : "The approval can no longer start. The request's page says why.";

    private static string Ending(string? reason) => string.IsNullOrEmpty(reason) ? "." : $": {reason}";

    /// <summary>A refusal that the client states itself, in the form of the server's.</summary>
    public static ApprovalsException Refusal(Approval? current, HttpStatusCode status, string code, string message) =>
        new(message, status, new Problem(null, null, (int)status, message, code, null, null, current), null);
}
