using System.Text.Json.Nodes;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Requests;

/// <summary>Creates requests as the rules of the operator allow them.</summary>
internal static class RequestCreation
{
    private const string TimeoutAction = "timeoutAction";

    /// <summary>How often and after which pause a call is repeated while another one with its key is carried out. Two seconds are more than that takes.</summary>
    private const int MostRepeats = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Creates a request, or finds the one of the key. When its approval has expired, the key with a <c>+</c> at its end asks anew. Where a policy sets what
    /// happens at the time-out, the request does not say it.
    /// </summary>
    /// <param name="body">As for <see cref="IApprovalApi.CreateAsync"/>.</param>
    /// <param name="contextHash">If the key has a request with this hash, that one is returned, although it has another title or description. Null: never.</param>
    public static async Task<Approval> AskAsync(this IApprovalApi api, JsonObject body, string idempotencyKey, string? contextHash, CancellationToken cancellationToken)
    {
        var repeats = 0;
        while (true)
        {
            try
            {
                return await api.CreateAsync(body, idempotencyKey, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException busy) when (busy.Code == "in-flight" && repeats++ < MostRepeats)
            {
                await Task.Delay(Pause, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException expired) when (expired.Code == "expired" && idempotencyKey.Length < 255)
            {
                idempotencyKey += "+";
            }
            catch (ApprovalsException refused) when (refused.Problem?.Approval is { ContextHash: { } hash } earlier
                && hash == contextHash)
            {
                return earlier;
            }
            catch (ApprovalsException refused) when (body.ContainsKey(TimeoutAction) && IsAboutTimeoutAction(refused))
            {
                body = body.DeepClone().AsObject();
                body.Remove(TimeoutAction);
            }
        }
    }

    /// <summary>When the key has a request already, the service compares the bodies, and that request may have been made without the field.</summary>
    private static bool IsAboutTimeoutAction(ApprovalsException refused) =>
        refused.Code == "idempotency-key-reused"
        || (refused.Code == "policy-violation" && refused.Problem?.Errors?.ContainsKey(TimeoutAction) == true);
}
