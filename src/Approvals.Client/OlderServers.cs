using System.Net;
using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client;

/// <summary>Supplies what earlier versions lack: <c>start</c> and reason codes before 0.6.0, and effective status before 0.3.0.</summary>
internal static class OlderServers
{
    private const string FreezeSentence = "A freeze applies";

    /// <summary>Starts an action by collecting and checking its approval.</summary>
    public static async Task<Approval> StartAsync(Repeater repeater, Guid id, string runKey, CancellationToken cancellationToken)
    {
        // Collecting a rejection would succeed, and would let its key ask again.
        await ApprovalCheck.EnsureApprovedAsync(repeater, id, cancellationToken).ConfigureAwait(false);
        try
        {
            await repeater.SendAsync(Call.Post($"api/approvals/{id:D}/collect", runKey), cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException lapsed) when (lapsed.Code == ErrorCodes.Expired)
        {
            // A revocation has the same code. The check throws the exact reason.
            await ApprovalCheck.EnsureApprovedAsync(repeater, id, cancellationToken).ConfigureAwait(false);
            throw;
        }

        // Only this check finds a freeze that covers a used approval.
        return await ApprovalCheck.EnsureApprovedAsync(repeater, id, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Sets <see cref="Approval.EffectiveStatus"/> on an approval that was just read without it.</summary>
    public static async Task<Approval> AddEffectiveStatusAsync(Repeater repeater, Approval approval, CancellationToken cancellationToken)
    {
        if (approval.Status != ApprovalStatus.Approved)
            return approval with { EffectiveStatus = ApprovalCheck.RecordedStatusOf(approval) };
        try
        {
            var open = await GetAsync("/gate").ConfigureAwait(false);
            return open with { EffectiveStatus = ApprovalCheck.RecordedStatusOf(open) };
        }
        catch (ApprovalsException closed) when (closed.Code == ErrorCodes.Expired)
        {
            // The gate reports a revocation as an expiration, and the revocation can be newer than the first read.
            var lapsed = await GetAsync("").ConfigureAwait(false);
            return lapsed with { EffectiveStatus = lapsed.Revoked is null ? EffectiveStatus.Expired : EffectiveStatus.Revoked };
        }

        Task<Approval> GetAsync(string route) =>
            repeater.SendAsync(Call.Get($"api/approvals/{approval.Id:D}{route}"), ClientJson.Default.Approval, cancellationToken);
    }

    /// <summary>True if a start failed because the server is older than 0.6.0.</summary>
    public static bool LacksStart(ApprovalsException refusal) => refusal.Status == HttpStatusCode.NotFound && refusal.Problem?.Code is null;

    /// <summary>True if a start failed because the server is older than 0.7.0, and so does not know the field <c>claim</c>.</summary>
    public static bool LacksStartWithoutClaim(ApprovalsException refusal) => LacksStart(refusal) || IsUnknown("claim", refusal);

    /// <summary>True if a create failed because the server does not know the query parameter <c>continues</c>.</summary>
    public static bool LacksContinues(ApprovalsException refusal) => IsUnknown("continues", refusal);

    /// <summary>True if a create failed because the server, or the request that has its key, does not know <c>execution</c>.</summary>
    public static bool LacksExecution(ApprovalsException refusal) => refusal.Code switch
    {
        ErrorCodes.InvalidRequest => refusal.Problem?.Errors?.ContainsKey("execution") == true,
        ErrorCodes.IdempotencyKeyReused => refusal.Problem?.Approval is { Execution: null },
        _ => false,
    };

    /// <summary>The code for a decision that an older server stored, or that an older client sent.</summary>
    public static string? ReasonCodeOf(Decision decision)
    {
        if (decision.Outcome == ApprovalStatus.Cancelled)
            return WithdrawalCodeOf(decision.Reason);
        var isTimedOut = decision is { Outcome: ApprovalStatus.Rejected, Cause: DecisionCauses.Timeout };
        return isTimedOut && decision.Reason?.Contains(FreezeSentence, StringComparison.Ordinal) == true ? ReasonCodes.Frozen : null;
    }

    /// <summary>The code for a revocation that an older server stored, or that an older client sent.</summary>
    public static string? ReasonCodeOf(Revocation revocation) => WithdrawalCodeOf(revocation.Reason);

    private static bool IsUnknown(string field, ApprovalsException refusal) =>
        refusal.Code == ErrorCodes.InvalidRequest && refusal.Problem?.Errors?.ContainsKey(field) == true;

    private static string? WithdrawalCodeOf(string? reason) => reason switch
    {
        WithdrawalReasons.CommandEnded or WithdrawalReasons.HookEnded or WithdrawalReasons.HookDeadline
            or WithdrawalReasons.ProxyEnded or WithdrawalReasons.UnneededByWorkflow => ReasonCodes.Withdrawn,
        _ => null,
    };
}
