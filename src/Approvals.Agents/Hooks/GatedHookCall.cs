using System.Text.Json.Nodes;
using Approvals.Agents.Requests;
using Approvals.Agents.ToolCalls;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Hooks;

/// <summary>The rules of <see cref="ApprovalLoop"/> for a hook. The request stays open only while the hook waits, and approvers see that deadline.</summary>
/// <param name="body">The request body. Each attempt sets its <c>waitsForMs</c>.</param>
/// <param name="wait">How long approvers have to decide.</param>
/// <param name="onPending">Called with a request before the hook waits for it.</param>
internal sealed class GatedHookCall(HookCall call, JsonObject body, TimeSpan wait, Action<Approval> onPending, TimeProvider time)
    : IGatedCall
{
    /// <summary>
    /// Replaces the wait in the key, so that hooks with different waits share a request. Released versions hash the actual wait,
    /// and this is the value in the settings that they generate.
    /// </summary>
    private const long KeyedWaitMs = 540_000;

    /// <summary>How long the server has to time the request out before the hook withdraws it.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(1);

    /// <summary>A monotonic timestamp. After a change of the system clock, the hook could outwait its agent, which then runs the tool.</summary>
    private readonly long startedAt = time.GetTimestamp();

    public WaitStrategy WaitStrategy => new WaitStrategy.UntilDeadline(startedAt, wait + GracePeriod, WithdrawalReasons.HookDeadline);

    /// <summary>Whether the request ended only because a hook stopped waiting for it.</summary>
    public static bool IsUnanswered(Approval decided) => IsTimedOut(decided) || decided.Decision?.ReasonCode == ReasonCodes.Withdrawn;

    public RequestDraft NextDraft(CancellationToken cancellationToken)
    {
        body["waitsForMs"] = 1000 * (long)Math.Max(1, Math.Ceiling((wait - time.GetElapsedTime(startedAt)).TotalSeconds));
        var keyed = body.DeepClone();
        keyed["waitsForMs"] = KeyedWaitMs;
        var key = "hook-" + ToolJson.Hash(new JsonObject { ["body"] = keyed, ["session"] = call.Session, ["id"] = call.Id });
        return new RequestDraft(body, key, "sha256:" + ToolJson.Hash(body["context"]!));
    }

    public Task OnPendingAsync(Approval pending)
    {
        onPending(pending);
        return Task.CompletedTask;
    }

    /// <remarks>A call with an ID can find its decision again. Without an ID, the next identical call needs a new approval.</remarks>
    public bool ShouldCollect(Approval decided) => call.Id is null || IsUnanswered(decided);

    public bool Accepts(RequestOutcome outcome)
    {
        var isFromEarlierHook = !outcome.WasPending && outcome.Decided.Decision?.Cause is not (DecisionCauses.Auto or DecisionCauses.Allowance);
        // If another hook for the same call gave up, this hook asks again while it has time left.
        if (IsUnanswered(outcome.Decided))
            return (IsTimedOut(outcome.Decided) && !isFromEarlierHook) || time.GetElapsedTime(startedAt) >= wait;
        // Without an ID, an existing decision belongs to an earlier call whose hook was killed.
        return call.Id is not null || !isFromEarlierHook;
    }

    private static bool IsTimedOut(Approval decided) => decided is { Status: ApprovalStatus.Rejected, Decision.Cause: DecisionCauses.Timeout };
}
