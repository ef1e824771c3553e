using Approvals.Client.Contracts;

namespace Approvals.Agents.Requests;

/// <summary>A tool call that needs approval. It supplies the rules that differ between the callers of <see cref="ApprovalLoop"/>.</summary>
public interface IGatedCall
{
    /// <summary>How the call waits. <see cref="OnPendingAsync"/> can change the value.</summary>
    WaitStrategy WaitStrategy { get; }

    /// <summary>Returns the request to create or find. The loop calls this method before each attempt.</summary>
    RequestDraft NextDraft(CancellationToken cancellationToken);

    /// <summary>Called before the loop waits for a pending request or a frozen approval.</summary>
    Task OnPendingAsync(Approval pending);

    /// <summary>Whether to use up the decision, by starting or collecting it. After that, the same key creates a new request.</summary>
    bool ShouldCollect(Approval decided);

    /// <summary>Whether the decision applies to this call. If it does not, the loop asks again.</summary>
    bool Accepts(RequestOutcome outcome);
}
